package io.nonet.docker.internal;

import com.github.dockerjava.api.DockerClient;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** A Docker engine, and what this process keeps open to its containers. Thread-safe. */
final class Engine {
    final EngineConnection connection;
    final DockerClient docker;

    /** By the id of the container. */
    private final Map<String, ContainerLink> links = new ConcurrentHashMap<>();

    /** By the id of the cluster's network, since a later cluster may have the same name. */
    private final Map<String, ClusterAccess> clusters = new ConcurrentHashMap<>();

    Engine(EngineConnection connection, DockerClient docker) {
        this.connection = connection;
        this.docker = docker;
    }

    /** @throws io.nonet.cluster.EnvironmentUnusableException if no engine answers */
    static Engine connect() {
        EngineConnection connection = EngineConnection.find();
        return new Engine(connection, connection.connect());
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
