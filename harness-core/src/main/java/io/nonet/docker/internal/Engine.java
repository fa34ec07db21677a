package io.nonet.docker.internal;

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

    /** By the id of the cluster's network, since a later cluster may have the same name. */
    private final Map<String, ClusterAccess> clusters = new ConcurrentHashMap<>();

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
            Preflight.requireLinux(version.getOperatingSystem());
            architecture = version.getArch();
        }
        return architecture;
    }

    ContainerLink link(String container, Supplier<ContainerLink> otherwise) {
        return links.computeIfAbsent(container, _ -> otherwise.get());
    }

    ClusterAccess access(ClusterResources cluster) {
        String network = cluster.networks().isEmpty()
                ? ""
                : cluster.networks().getFirst().getId();
        return clusters.computeIfAbsent(
                cluster.cluster() + " " + network, _ -> new ClusterAccess(this, cluster.cluster(), network));
    }

    /** Closes this process's ports and streams for a cluster that it is about to remove. */
    void leave(ClusterResources cluster) {
        access(cluster).close();
        clusters.keySet().removeIf(key -> key.startsWith(cluster.cluster() + " "));
        cluster.containers()
                .forEach(container ->
                        Optional.ofNullable(links.remove(container.getId())).ifPresent(ContainerLink::drop));
    }
}
