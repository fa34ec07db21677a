package io.nonet.chaos.internal.schedule;

import io.nonet.chaos.DiskFault;
import io.nonet.chaos.Fault;
import io.nonet.chaos.MachineFault;
import io.nonet.chaos.NetworkFault;
import io.nonet.chaos.ProcessFault;
import io.nonet.chaos.link.Effect;
import io.nonet.chaos.link.Partition;
import io.nonet.chaos.link.Scope;
import io.nonet.cluster.Service;
import io.nonet.topology.Agent;
import io.nonet.topology.Link;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Draws the faults of a random schedule. A change here changes the schedule that a seed stands for. */
final class RandomFaults {
    private static final Scope TCP = new Scope(Scope.Protocols.TCP, Scope.Services.ALL);

    private static final Scope UDP = new Scope(Scope.Protocols.UDP, Scope.Services.ALL);

    private RandomFaults() {}

    /** Draws a fault that drops or refuses traffic: of one node, between two halves with or without a bridge, or to or from one node only. */
    static Fault drawPartition(SeededRandom random, Topology topology) {
        List<String> nodes = shuffledNodes(random, topology);
        String first = nodes.get(0);
        List<String> others = nodes.subList(1, nodes.size());
        // A bridge needs three nodes.
        Partition partition = switch (random.between(1, nodes.size() < 3 ? 4 : 5)) {
            case 1 -> isolate(topology, first);
            case 2 -> Partition.halves(nodes);
            case 3 -> Partition.oneWay(List.of(first), others);
            case 4 -> Partition.oneWay(others, List.of(first));
            default -> Partition.bridge(nodes, first);
        };
        return random.oneOf(List.of(true, false)) ? NetworkFault.drop(partition) : NetworkFault.refuse(partition);
    }

    /** Draws a latency of TCP between two nodes, or between one node and all others. */
    static Fault drawLatency(SeededRandom random, Topology topology) {
        Partition partition = twoNodesOrOne(random, topology);
        // Well above the jitter of an idle machine, and below the 1 s that agents wait for a gossip probe.
        int latency = random.between(50, 400);
        int jitter = random.between(0, latency / 2);
        return NetworkFault.of(
                partition, TCP, new Effect.Latency(Duration.ofMillis(latency), Duration.ofMillis(jitter)));
    }

    /** Draws a loss of datagrams between two nodes, or between one node and all others. */
    static Fault drawLoss(SeededRandom random, Topology topology) {
        Partition partition = twoNodesOrOne(random, topology);
        return NetworkFault.of(partition, UDP, new Effect.Loss(random.between(10, 90)));
    }

    /** Draws a limit of the bandwidth between two nodes. */
    static Fault drawBandwidth(SeededRandom random, Topology topology) {
        Partition partition = Partition.halves(shuffledNodes(random, topology).subList(0, 2));
        return NetworkFault.of(partition, TCP, new Effect.Bandwidth(random.between(10, 200)));
    }

    private static Partition twoNodesOrOne(SeededRandom random, Topology topology) {
        List<String> nodes = shuffledNodes(random, topology);
        return random.oneOf(List.of(true, false))
                ? Partition.halves(nodes.subList(0, 2))
                : isolate(topology, nodes.get(0));
    }

    private static Partition isolate(Topology topology, String node) {
        return topology.nodes().size() == 1
                ? Partition.halves(List.of(Link.HOST, topology.nodes().get(0).name()))
                : Partition.isolate(topology, node);
    }

    /** A single node has links only to the host. */
    private static List<String> shuffledNodes(SeededRandom random, Topology topology) {
        Stream<String> host = topology.nodes().size() == 1 ? Stream.of(Link.HOST) : Stream.empty();
        return random.shuffled(Stream.concat(topology.nodes().stream().map(NodeSpec::name), host)
                .toList());
    }

    static Fault drawPowerCut(SeededRandom random, Topology topology) {
        return new MachineFault(random.oneOf(topology.nodes()).name());
    }

    /** Draws a node and one of its agents, and creates a fault for them. */
    static Fault drawOfAgent(SeededRandom random, Topology topology, BiFunction<String, Agent, Fault> constructor) {
        NodeSpec node = random.oneOf(topology.nodes());
        List<Agent> agents = Stream.of(Agent.values()).filter(node::runs).toList();
        return constructor.apply(node.name(), random.oneOf(agents));
    }

    /** Draws a server, because only servers write to their databases all the time. */
    static Fault drawDiskFault(SeededRandom random, Topology topology, DiskFault.Failure failure) {
        return random.oneOf(topology.agents().stream()
                .flatMap(agent -> topology.nodes(agent.servers()).stream()
                        .map(node -> new DiskFault(node.name(), Service.of(agent), failure)))
                .toList());
    }

    static Fault drawProcessFault(SeededRandom random, Topology topology, ProcessFault.Action action) {
        NodeSpec node = random.oneOf(topology.nodes());
        List<Service> agents =
                Stream.of(Agent.values()).filter(node::runs).map(Service::of).toList();
        // A draw among one would change the schedule of each seed.
        Service service = agents.size() == 1 ? agents.get(0) : random.oneOf(agents);
        return new ProcessFault(node.name(), service, action);
    }
}
