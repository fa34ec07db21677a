package io.nonet.docker.internal;

import static java.util.Objects.requireNonNull;

import io.nonet.cluster.internal.Owner;
import io.nonet.cluster.internal.ShutdownHook;
import java.io.InputStream;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import nonet.internal.com.github.dockerjava.api.DockerClient;
import nonet.internal.com.github.dockerjava.api.command.CreateContainerCmd;
import nonet.internal.com.github.dockerjava.api.command.WaitContainerResultCallback;
import nonet.internal.com.github.dockerjava.api.model.HostConfig;
import org.jspecify.annotations.Nullable;

/** A short-lived helper container without a network. It is removed when this is closed or the process ends. */
final class TemporaryContainer implements AutoCloseable {
    /** The label by which the next launch finds it if this process is killed. */
    public static final String PROCESS = "nonet.process";

    private final ShutdownHook hook = new ShutdownHook("remove a temporary container", this::close);
    private final DockerClient docker;
    private @Nullable String id;

    private TemporaryContainer(DockerClient docker) {
        this.docker = requireNonNull(docker);
    }

    /**
     * Creates a container without starting it; that is enough to read files of its image.
     *
     * @throws IllegalStateException if the process is ending
     */
    public static TemporaryContainer create(DockerClient docker, String image, Consumer<CreateContainerCmd> settings) {
        TemporaryContainer container = new TemporaryContainer(docker);
        // If the process ends meanwhile, it waits and then removes the container.
        synchronized (container) {
            if (!container.hook.add()) {
                throw new IllegalStateException("The process is ending");
            }
            try (CreateContainerCmd create = docker.createContainerCmd(image)) {
                create.withHostConfig(HostConfig.newHostConfig().withNetworkMode("none"));
                create.withLabels(RyukLabels.watching(Map.of(PROCESS, Owner.mark())));
                settings.accept(create);
                container.id = create.exec().getId();
            } catch (RuntimeException e) {
                container.close();
                throw e;
            }
        }
        return container;
    }

    public synchronized String id() {
        return requireNonNull(id, "a container that was removed");
    }

    /**
     * Starts it and returns the exit code of its command.
     *
     * @throws nonet.internal.com.github.dockerjava.api.exception.DockerClientException if it does not end in time
     */
    public int run(int limitSeconds) {
        docker.startContainerCmd(id()).exec();
        return docker.waitContainerCmd(id())
                .exec(new WaitContainerResultCallback())
                .awaitStatusCode(limitSeconds, TimeUnit.SECONDS);
    }

    @Override
    public synchronized void close() {
        if (id != null) {
            Removal.ofContainer(docker, id);
            id = null;
        }
        hook.remove();
    }

    /** Unpacks a tar archive into an existing folder of a container. */
    static void unpack(DockerClient docker, String container, InputStream archive, String folder) {
        docker.copyArchiveToContainerCmd(container)
                .withTarInputStream(archive)
                .withRemotePath(folder)
                .exec();
    }
}
