package io.nonet.docker.internal;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.Container;
import com.github.dockerjava.api.model.ContainerMount;
import io.nonet.cluster.Machine;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The volume of the {@link ImageStore}, as the engine knows it. */
public final class StoreVolume {
    public static final String NAME = "nonet-image-store";

    /** In all containers, since links lead there. */
    static final String FOLDER = "/var/lib/nonet-store";

    private StoreVolume() {}

    /** For a client. The engine creates the volume if it is missing. */
    public static Bind readOnly() {
        return Bind.parse(NAME + ":" + FOLDER + ":ro");
    }

    /** False for droplets, and for the clients of earlier releases. */
    public static boolean isMountedBy(Machine machine) {
        if (!(machine instanceof InContainer own)) {
            return false;
        }
        return users(own.docker()).contains(own.id());
    }

    /** The ids of all containers that have mounted it. */
    static Set<String> users(DockerClient docker) {
        return docker.listContainersCmd().withShowAll(true).withVolumeFilter(List.of(NAME)).exec().stream()
                .map(Container::getId)
                .collect(Collectors.toSet());
    }

    static boolean exists(DockerClient docker) {
        try {
            docker.inspectVolumeCmd(NAME).exec();
            return true;
        } catch (NotFoundException e) {
            return false;
        }
    }

    /** Whether one of these containers has mounted the store, and finds no image in it. It need not run. */
    public static boolean isEmptyIn(DockerClient docker, List<Container> containers) {
        Optional<Container> client = containers.stream()
                .filter(one -> Objects.requireNonNullElse(one.getMounts(), List.<ContainerMount>of()).stream()
                        .anyMatch(mount -> NAME.equals(mount.getName())))
                .findFirst();
        if (client.isEmpty()) {
            return false;
        }
        try {
            docker.copyArchiveFromContainerCmd(client.get().getId(), FOLDER + "/filled")
                    .exec()
                    .close();
            return false;
        } catch (NotFoundException e) {
            // The other reason is that the container is gone.
            return String.valueOf(e.getMessage()).contains(FOLDER);
        } catch (DockerException | IOException e) {
            return false;
        }
    }

    /** Does nothing while a container has mounted it. */
    public static void remove(DockerClient docker) {
        try {
            docker.removeVolumeCmd(NAME).exec();
        } catch (DockerException expected) {
            // It is in use, or gone.
        }
    }
}
