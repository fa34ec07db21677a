package io.nonet.docker.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.ExecResult;
import io.nonet.cluster.MachineException;
import io.nonet.support.internal.Resources;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import nonet.internal.com.github.dockerjava.api.DockerClient;
import nonet.internal.com.github.dockerjava.api.exception.DockerException;
import nonet.internal.com.github.dockerjava.api.model.Bind;
import nonet.internal.com.github.dockerjava.api.model.Capability;
import nonet.internal.com.github.dockerjava.api.model.HostConfig;
import nonet.internal.com.github.dockerjava.api.model.Image;

/**
 * A short-lived container that may write to the {@link ImageStore}, and runs {@code image-store.pl} there. Its locks end with it, and it
 * ends with this process. Its methods throw a {@link MachineException} if they fail.
 */
final class StoreContainer implements AutoCloseable {
    static final String NAME = "the image store";

    /** Another container may have the lock while it deletes gigabytes. */
    static final Duration LIMIT = Duration.ofMinutes(10);

    static final String SCRIPT = Resources.text(StoreContainer.class, "image-store.pl");

    private final DockerClient docker;
    private final CommandContainer container;

    private StoreContainer(DockerClient docker, CommandContainer container) {
        this.docker = docker;
        this.container = container;
    }

    /** @param folders where it has each volume */
    static StoreContainer start(Engine engine, Map<StoreVolume, String> folders) {
        List<Bind> binds = new ArrayList<>();
        folders.forEach((volume, folder) -> binds.add(Bind.parse(volume.name() + ":" + folder)));
        try {
            String image = engine.docker.listImagesCmd().withReferenceFilter("nonet/machine:*").exec().stream()
                    .max(Comparator.comparing(Image::getCreated))
                    .orElseThrow(() -> new IOException("the engine has no machine image"))
                    .getId();
            HostConfig host = Unconfined.host(Capability.SYS_ADMIN, Capability.NET_ADMIN)
                    .withNetworkMode("none")
                    .withBinds(binds);
            return new StoreContainer(engine.docker, CommandContainer.start(engine, NAME, image, host));
        } catch (DockerException | IOException e) {
            throw failure("cannot start its container", e);
        }
    }

    String id() {
        return container.container().id();
    }

    /** Runs a command of the script on the volume in a folder, and returns what it printed. */
    String run(Duration limit, String folder, String command, List<String> arguments) {
        List<String> words = new ArrayList<>(List.of("perl", "-e", SCRIPT, "--", folder, command));
        words.addAll(arguments);
        ExecResult result = exec(limit, words);
        if (!result.succeeded()) {
            throw new MachineException(NAME, command + " " + result.ending());
        }
        return result.stdout();
    }

    ExecResult exec(Duration limit, List<String> command) {
        return container.exec(limit, command);
    }

    /** Unpacks a tar archive into an existing folder. */
    void unpack(InputStream archive, String folder) {
        try {
            docker.copyArchiveToContainerCmd(id())
                    .withTarInputStream(archive)
                    .withRemotePath(folder)
                    .exec();
        } catch (DockerException | EnvironmentUnusableException e) {
            // An engine that cannot write closes the connection, and its answer is lost.
            String free = exec(LIMIT, List.of("stat", "--file-system", "--format=%a", folder))
                    .stdout();
            throw failure(free.matches("\\d{1,3}\\s*") ? "no space left" : "cannot receive the image", e);
        }
    }

    private static MachineException failure(String problem, Throwable cause) {
        return new MachineException(
                NAME, problem + ": " + String.valueOf(cause.getMessage()).strip(), cause);
    }

    @Override
    public void close() {
        container.close();
    }
}
