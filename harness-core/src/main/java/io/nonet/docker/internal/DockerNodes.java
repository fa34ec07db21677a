package io.nonet.docker.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.Gateways;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.NodeProvisioner;
import io.nonet.cluster.internal.TopologyText;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.config.internal.MachineFile;
import io.nonet.topology.internal.Addresses;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import nonet.internal.com.github.dockerjava.api.exception.DockerException;

/** Changes the containers of a running cluster. Labels cannot be changed, so each new list of nodes is the label of a new, empty volume. */
record DockerNodes(EngineClusters clusters, Supplier<Preflight> preflight) implements NodeProvisioner, Gateways {
    @Override
    public Addresses addresses(String cluster) {
        return ClusterResources.find(clusters.engine.docker, cluster)
                .addresses()
                .orElseThrow();
    }

    @Override
    public void check(Topology topology, NodeSpec node) {
        var _ = MachineImage.id(clusters.engine.docker, topology.versions(node));
    }

    @Override
    public void record(Topology topology, Addresses addresses) {
        ClusterResources resources = ClusterResources.find(clusters.engine.docker, topology.name());
        String number = Integer.toString(resources.changes() + 1);
        Map<String, String> labels = resources.commonLabels();
        labels.put(Labels.TOPOLOGY, TopologyText.write(topology, addresses));
        labels.put(Labels.CHANGE, number);
        try {
            resources.ports().reserve(clusters.engine, preflight.get().mayShareLoopback(), topology, ports -> {
                labels.put(Labels.PORTS, ports.label());
                clusters.engine
                        .docker
                        .createVolumeCmd()
                        .withName(topology.name() + "-nodes-" + number)
                        .withLabels(labels)
                        .exec();
            });
        } catch (DockerException e) {
            throw refused("record the nodes of cluster " + topology.name(), e);
        }
    }

    @Override
    public Machine create(Topology topology, NodeSpec node, String address, List<MachineFile> files) {
        ClusterResources resources = ClusterResources.find(clusters.engine.docker, topology.name());
        var container = new MachineContainer(
                clusters.engine.docker,
                topology,
                node,
                address,
                resources.portsToPublish(),
                Labels.ofNode(resources.commonLabels(), node));
        try {
            container.create(preflight.get().withheldCapabilities());
            container.start(any -> GatewayRules.admitting(clusters.engine.docker, topology::name, files));
        } catch (EnvironmentUnusableException e) {
            // Without its files it would never start.
            remove(topology.name(), node);
            throw e;
        }
        return machine(topology.name(), node);
    }

    @Override
    public Machine move(String cluster, NodeSpec node) {
        String container = MachineContainer.name(cluster, node.name());
        try {
            if (!clusters.engine
                    .docker
                    .inspectContainerCmd(container)
                    .exec()
                    .getNetworkSettings()
                    .getNetworks()
                    .isEmpty()) {
                clusters.engine
                        .docker
                        .disconnectFromNetworkCmd()
                        .withNetworkId(cluster)
                        .withContainerId(container)
                        .exec();
            }
            DockerMachine.connect(
                    clusters.engine.docker,
                    container,
                    cluster,
                    addresses(cluster).of(node));
        } catch (DockerException e) {
            throw refused("give " + node.name() + " another address", e);
        }
        return machine(cluster, node);
    }

    @Override
    public void remove(String cluster, NodeSpec node) {
        ClusterResources resources = ClusterResources.find(clusters.engine.docker, cluster);
        resources.removeNode(clusters.engine.docker, node.name());
        clusters.access(resources).disconnect(node.name());
    }

    @Override
    public Gateway openGateway(Topology topology, String name, int port, Target target) {
        return new GatewayContainers(clusters, topology).open(name, port, target);
    }

    @Override
    public void removeGateways(Topology topology) {
        new GatewayContainers(clusters, topology).removeAll();
    }

    private Machine machine(String cluster, NodeSpec node) {
        return clusters.toCluster(ClusterResources.find(clusters.engine.docker, cluster)).machines().stream()
                .filter(machine -> machine.node().equals(node))
                .findFirst()
                .orElseThrow();
    }

    private static EnvironmentUnusableException refused(String what, DockerException cause) {
        return new EnvironmentUnusableException(
                "The engine cannot " + what + ": "
                        + String.valueOf(cause.getMessage()).strip(),
                "Check the engine's log, and run the command again.",
                cause);
    }
}
