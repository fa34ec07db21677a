package io.nonet.docker.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import nonet.internal.com.github.dockerjava.api.DockerClient;
import org.jspecify.annotations.Nullable;

/** A Docker engine, and what this process keeps open to its containers. Thread-safe. */
final class Engine {
    final EngineConnection connection;
    final DockerClient docker;

    /** By the id of the container. */
    private final Map<String, ContainerLink> links = new ConcurrentHashMap<>();

    private @Nullable String architecture;

    Engine(EngineConnection connection, DockerClient docker) {
        this.connection = connection;
        this.docker = docker;
    }

    /** @throws EnvironmentUnusableException if no engine answers */
    static Engine connect() {
        EngineConnection connection = EngineChoice.ofThisProcess();
        return new Engine(connection, connection.connect());
    }

    /**
     * The architecture of its containers, as Go names it. That may differ from this computer's.
     *
     * @throws EnvironmentUnusableException if they do not run Linux
     */
    synchronized String architecture() {
        if (architecture == null) {
            var version = docker.versionCmd().exec();
            requireLinux(version.getOperatingSystem());
            architecture = version.getArch();
        }
        return architecture;
    }

    ContainerLink link(String container, Supplier<ContainerLink> otherwise) {
        return links.computeIfAbsent(container, _ -> otherwise.get());
    }

    /** @param system that of the engine's containers */
    static void requireLinux(@Nullable String system) {
        if ("windows".equals(system)) {
            throw new EnvironmentUnusableException(
                    "The engine runs Windows containers.", "Switch it to Linux containers.");
        }
    }

    void dropLink(String container) {
        Optional.ofNullable(links.remove(container)).ifPresent(ContainerLink::drop);
    }
}
