package io.nonet.docker.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.Gateways;
import io.nonet.cluster.internal.Gateways.Gateway;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.Waiting;
import io.nonet.stream.internal.Streams;
import io.nonet.topology.Topology;
import io.nonet.topology.config.internal.MachineFile;
import io.nonet.topology.internal.Addresses;
import io.nonet.topology.internal.Egress;
import io.nonet.topology.internal.Links;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import nonet.internal.com.github.dockerjava.api.command.CreateContainerCmd;
import nonet.internal.com.github.dockerjava.api.exception.ConflictException;
import nonet.internal.com.github.dockerjava.api.exception.DockerException;
import nonet.internal.com.github.dockerjava.api.model.Capability;
import org.apache.tools.tar.TarInputStream;

/**
 * The {@link Gateways} of a cluster on Docker. Each is a container that runs {@code streams.pl}, and talks to this process through the
 * engine's API. So it needs no route to the host, which Docker Desktop and a listener on 127.0.0.1 do not offer.
 */
record GatewayContainers(EngineClusters clusters, Topology topology) {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    /**
     * Replaces the marked lines of the file {@code $0} by {@code $1}, and their elements in one transaction. Only an element that exists
     * can be deleted, so it adds the old ones first. A new machine may still be loading the file.
     */
    private static final String ADMIT = """
            set -e
            until [ -e %1$s ]; do sleep 0.1; done
            old=$(grep '%2$s$' "$0" || true)
            { grep -v '%2$s$' "$0"; printf %%s "$1"; } >"$0.new"
            mv "$0.new" "$0"
            { echo "$old"; echo "$old" | sed 's/^add/delete/'; echo "$1"; } | nft -f -
            """.formatted(Links.STARTED, GatewayRules.MARK);

    Gateway open(String name, int port, Gateways.Target target) {
        ClusterResources resources = ClusterResources.find(clusters.engine.docker, topology.name());
        String address = freeAddress(resources);
        // An interrupt would leave a container whose id is unknown.
        String id = Waiting.uninterruptibly(() -> create(name, address));
        boolean isOpen = false;
        try {
            Streams streams = new ContainerLink(
                            clusters.engine.connection, containerName(name), new AttachTransport(clusters.engine, id))
                    .connect();
            GatewayTunnel tunnel = GatewayTunnel.open(name, streams, "0.0.0.0", port, target);
            admit();
            isOpen = true;
            return new Gateway(address, tunnel::isOpen, tunnel::sinceFirstRefusal);
        } catch (IOException | DockerException e) {
            throw failed(name, String.valueOf(e.getMessage()).strip(), e);
        } finally {
            if (!isOpen) {
                Removal.ofContainer(clusters.engine.docker, id);
            }
        }
    }

    /** The highest one: nodes and the engine take theirs from below, so no other container gets an address that nodes once admitted. */
    private String freeAddress(ClusterResources resources) {
        Addresses addresses = resources.addresses().orElseThrow();
        Set<String> taken = new HashSet<>(addresses.byNode().values());
        GatewayRules.gateways(resources)
                .forEach(gateway -> taken.add(gateway.getLabels().get(Labels.GATEWAY)));
        return IntStream.iterate(addresses.subnet().lastHost(), host -> host > 1, host -> host - 1)
                .mapToObj(addresses.subnet()::address)
                .filter(address -> !taken.contains(address))
                .findFirst()
                .orElseThrow(() -> new EnvironmentUnusableException(
                        "The subnet " + addresses.subnet() + " of cluster " + topology.name()
                                + " has no free address for an exposed service.",
                        "Set a larger subnet: in the topology file, or expose fewer services."));
    }

    private String create(String name, String address) {
        try (CreateContainerCmd create =
                clusters.engine.docker.createContainerCmd(MachineImage.name(topology.versions()))) {
            AttachTransport.prepare(
                    create,
                    Unconfined.forSignals()
                            .withNetworkMode(topology.name())
                            .withCapDrop(Capability.ALL)
                            .withCapAdd(Capability.NET_BIND_SERVICE));
            return create.withName(containerName(name))
                    .withLabels(RyukLabels.watching(Map.of(Labels.CLUSTER, topology.name(), Labels.GATEWAY, address)))
                    .withIpv4Address(address)
                    .exec()
                    .getId();
        } catch (ConflictException e) {
            throw new IllegalArgumentException(
                    "Cannot expose " + name + " in cluster " + topology.name() + ": the container "
                            + containerName(name) + " exists, so another process has exposed this name."
                            + "\n  What to do: Choose another name, or end that process.",
                    e);
        } catch (DockerException e) {
            throw failed(name, String.valueOf(e.getMessage()).strip(), e);
        }
    }

    /** Lets the nodes connect to the gateways that exist, and to no former ones. */
    private void admit() {
        if (!Egress.isFiltered(topology)) {
            return;
        }
        ClusterResources resources = ClusterResources.find(clusters.engine.docker, topology.name());
        String lines = GatewayRules.admissions(resources);
        Parallel.forEach(machines(resources), machine -> {
            if (machine.isUp()) {
                machine.run(
                        LIMIT,
                        "cannot change its rules for exposed services",
                        List.of("sh", "-c", ADMIT, GatewayRules.RULES, lines));
            } else {
                machine.write(List.of(new MachineFile(GatewayRules.RULES, unmarkedRules(machine), 0644)));
            }
        });
    }

    /** The engine can read the files of a machine that is off. Writing them back marks them anew. */
    private String unmarkedRules(Machine machine) {
        String id = ((InContainer) machine).id();
        try (var archive = new TarInputStream(clusters.engine
                .docker
                .copyArchiveFromContainerCmd(id, GatewayRules.RULES)
                .exec())) {
            archive.getNextEntry();
            return new String(archive.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> !line.endsWith(GatewayRules.MARK))
                    .collect(Collectors.joining("\n", "", "\n"));
        } catch (IOException | DockerException e) {
            throw new MachineException(
                    machine.node().name(), "cannot read " + GatewayRules.RULES + ": " + e.getMessage(), e);
        }
    }

    void removeAll() {
        Parallel.forEach(
                GatewayRules.gateways(ClusterResources.find(clusters.engine.docker, topology.name()))
                        .toList(),
                gateway -> Removal.ofContainer(clusters.engine.docker, gateway.getId()));
        admit();
    }

    private List<Machine> machines(ClusterResources resources) {
        return clusters.machines(resources, topology, resources.addresses().orElseThrow());
    }

    /** No node's name has a dot. */
    private String containerName(String name) {
        return MachineContainer.name(topology.name(), "exposed." + name);
    }

    private EnvironmentUnusableException failed(String name, String why, Exception cause) {
        return new EnvironmentUnusableException(
                "Cannot expose " + name + ": the container " + containerName(name) + " does not run: " + why,
                "Check the engine's log, and its free disk space.",
                cause);
    }
}
