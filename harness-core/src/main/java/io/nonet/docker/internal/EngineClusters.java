package io.nonet.docker.internal;

import io.nonet.cluster.internal.Lease;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.ProvisionedCluster;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.Addresses;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import nonet.internal.com.github.dockerjava.api.model.Container;

/** The clusters in one engine, as this process reaches them. Thread-safe. */
final class EngineClusters {
    final Engine engine;

    /** By the id of the cluster's network, since a later cluster may have the same name. */
    private final Map<String, ClusterAccess> clusters = new ConcurrentHashMap<>();

    EngineClusters(Engine engine) {
        this.engine = engine;
    }

    ClusterAccess access(ClusterResources cluster) {
        String network = cluster.networks().isEmpty()
                ? ""
                : cluster.networks().getFirst().getId();
        return clusters.computeIfAbsent(
                cluster.cluster() + " " + network, _ -> new ClusterAccess(engine, cluster.cluster(), network));
    }

    /** Closes this process's ports and streams for a cluster that it is about to remove. */
    void leave(ClusterResources cluster) {
        access(cluster).close();
        clusters.keySet().removeIf(key -> key.startsWith(cluster.cluster() + " "));
        cluster.containers().forEach(container -> engine.dropLink(container.getId()));
    }

    /** The cluster that these resources belong to. Parts of it may be missing. */
    ProvisionedCluster toCluster(ClusterResources resources) {
        Optional<Topology> topology = resources.topology();
        return new ProvisionedCluster(
                resources.cluster(),
                topology,
                resources.lease().map(Lease::renewed),
                topology.map(known ->
                                machines(resources, known, resources.addresses().orElseThrow()))
                        .orElse(List.of()),
                resources.volumes().stream()
                        .anyMatch(volume -> volume.getLabels().containsKey(Labels.COMPLETE)));
    }

    /** The machines of these containers, in node order. */
    List<Machine> machines(ClusterResources resources, Topology topology, Addresses addresses) {
        List<Machine> machines = new ArrayList<>();
        HostPorts reserved = resources.ports();
        ClusterAccess access = access(resources);
        for (NodeSpec node : topology.nodes()) {
            for (Container container : resources.containers()) {
                if (node.name().equals(container.getLabels().get(Labels.NODE))) {
                    Map<Integer, Integer> ports = DockerMachine.ports(container);
                    access.follow(node.name(), container.getId(), addresses.of(node));
                    access.saw(container.getId(), "running".equals(container.getState()), ports.values());
                    machines.add(new DockerMachine(
                            engine,
                            access,
                            container.getId(),
                            node,
                            addresses.of(node),
                            HostPorts.apis(topology, node),
                            container.getLabels().containsKey(Labels.UNPUBLISHED)
                                    ? Map.of()
                                    : reserved.byPort(topology, node)));
                }
            }
        }
        return machines;
    }
}
