package io.nonet.docker.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nonet.cluster.internal.Machine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import nonet.internal.com.github.dockerjava.api.DockerClient;
import nonet.internal.com.github.dockerjava.api.command.InspectVolumeResponse;
import nonet.internal.com.github.dockerjava.api.exception.DockerException;
import nonet.internal.com.github.dockerjava.api.exception.NotFoundException;
import nonet.internal.com.github.dockerjava.api.model.Bind;
import nonet.internal.com.github.dockerjava.api.model.Container;
import nonet.internal.com.github.dockerjava.api.model.ContainerMount;

/** The Docker volume in which the {@link ImageStore} keeps one project's unpacked images. */
public record StoreVolume(String name) {
    /** The beginning of all names. Earlier releases had one volume of just this name, which is trimmed and removed like the others. */
    public static final String PREFIX = "nonet-image-store";

    /** The volume's mount point. It is equal in all containers, since links lead there. */
    static final String FOLDER = "/var/lib/nonet-store";

    private static final Pattern NAME = Pattern.compile(PREFIX + "(-[0-9a-f]{16})?");

    /** Returns the volume of the clusters which are launched in this folder. */
    public static StoreVolume ofProject(Path folder) {
        byte[] path = folder.toAbsolutePath().normalize().toString().getBytes(UTF_8);
        return new StoreVolume(
                PREFIX + "-%016x".formatted(UUID.nameUUIDFromBytes(path).getLeastSignificantBits()));
    }

    /** Empty for a droplet. */
    public static Optional<StoreVolume> mountedBy(Machine machine) {
        if (!(machine instanceof InContainer own)) {
            return Optional.empty();
        }
        return own.docker().listContainersCmd().withShowAll(true).withIdFilter(List.of(own.id())).exec().stream()
                .flatMap(StoreVolume::mountedBy)
                .findFirst();
    }

    private static Stream<StoreVolume> mountedBy(Container container) {
        return named(
                Stream.ofNullable(container.getMounts()).flatMap(List::stream).map(ContainerMount::getName));
    }

    /** Returns the volumes of all projects, and last that of earlier releases. */
    static List<StoreVolume> all(DockerClient docker) {
        List<InspectVolumeResponse> volumes = docker.listVolumesCmd()
                .withFilter("name", List.of(PREFIX))
                .exec()
                .getVolumes();
        return named(Stream.ofNullable(volumes).flatMap(List::stream).map(InspectVolumeResponse::getName))
                .sorted(Comparator.comparing(StoreVolume::name).reversed())
                .toList();
    }

    private static Stream<StoreVolume> named(Stream<String> names) {
        return names.filter(name -> name != null && NAME.matcher(name).matches())
                .map(StoreVolume::new);
    }

    /** Returns the volumes that these containers have mounted, and in which they find no image. They need not run. */
    public static List<StoreVolume> emptyIn(DockerClient docker, List<Container> containers) {
        Map<StoreVolume, String> users = new HashMap<>();
        for (Container container : containers) {
            mountedBy(container).forEach(volume -> users.put(volume, container.getId()));
        }
        users.values().removeIf(container -> !isEmptyIn(docker, container));
        return List.copyOf(users.keySet());
    }

    private static boolean isEmptyIn(DockerClient docker, String container) {
        try {
            docker.copyArchiveFromContainerCmd(container, FOLDER + "/filled")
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

    /** Returns the read-only mount for a Nomad client. The engine creates the volume if it is missing. */
    public Bind readOnly() {
        return Bind.parse(name + ":" + FOLDER + ":ro");
    }

    /** The ids of all containers that have mounted it. */
    Set<String> users(DockerClient docker) {
        return docker.listContainersCmd().withShowAll(true).withVolumeFilter(List.of(name)).exec().stream()
                .map(Container::getId)
                .collect(Collectors.toSet());
    }

    /** Does nothing while a container has mounted it. */
    public void remove(DockerClient docker) {
        try {
            docker.removeVolumeCmd(name).exec();
        } catch (DockerException expected) {
            // It is in use, or gone.
        }
    }
}
