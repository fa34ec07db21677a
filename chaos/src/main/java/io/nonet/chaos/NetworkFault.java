package io.nonet.chaos;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonTypeName;
import io.nonet.chaos.link.Effect;
import io.nonet.chaos.link.LinkFault;
import io.nonet.chaos.link.LinkProof;
import io.nonet.chaos.link.Partition;
import io.nonet.chaos.link.Scope;
import io.nonet.chaos.link.Way;
import io.nonet.chaos.link.internal.LinkException;
import io.nonet.cluster.AgentSystem;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.HostSpeed;
import io.nonet.topology.Link;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A fault of the network between nodes, such as a partition or latency.
 *
 * <p>Its proof leaves out the links to an agent that another fault has broken. If no link is left, the fault is refused. Helper containers, such
 * as load balancers, count as the host.
 *
 * @param links the affected links, and what happens to them
 */
@JsonTypeName("network")
public record NetworkFault(LinkFault links) implements Fault {
    private static final Scope TCP = new Scope(Scope.Protocols.TCP, Scope.Services.ALL);
    private static final Scope UDP = new Scope(Scope.Protocols.UDP, Scope.Services.ALL);

    public NetworkFault {
        requireNonNull(links, "links");
    }

    /** Drops all traffic of agents in these directions. */
    public static NetworkFault drop(Partition partition) {
        return new NetworkFault(LinkFault.drop(partition));
    }

    /** Refuses connections in these directions. */
    public static NetworkFault refuse(Partition partition) {
        return new NetworkFault(LinkFault.refuse(partition));
    }

    /** Applies an effect to a part of the traffic in these directions. */
    public static NetworkFault of(Partition partition, Scope scope, Effect effect) {
        return new NetworkFault(new LinkFault(partition, scope, effect));
    }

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
        return random.oneOf(List.of(true, false)) ? drop(partition) : refuse(partition);
    }

    /** Draws a latency of TCP between two nodes, or between one node and all others. */
    static Fault drawLatency(SeededRandom random, Topology topology) {
        Partition partition = twoNodesOrOne(random, topology);
        // Well above the jitter of an idle machine, and below the 1 s that agents wait for a gossip probe.
        int latency = random.between(50, 400);
        int jitter = random.between(0, latency / 2);
        return of(partition, TCP, new Effect.Latency(Duration.ofMillis(latency), Duration.ofMillis(jitter)));
    }

    /** Draws a loss of datagrams between two nodes, or between one node and all others. */
    static Fault drawLoss(SeededRandom random, Topology topology) {
        Partition partition = twoNodesOrOne(random, topology);
        return of(partition, UDP, new Effect.Loss(random.between(10, 90)));
    }

    /** Draws a limit of the bandwidth between two nodes. */
    static Fault drawBandwidth(SeededRandom random, Topology topology) {
        Partition partition = Partition.halves(shuffledNodes(random, topology).subList(0, 2));
        return of(partition, TCP, new Effect.Bandwidth(random.between(10, 200)));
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

    @Override
    public String kind() {
        return links.effect().kind();
    }

    @Override
    public String deed() {
        return links.effect() + ", " + links.scope();
    }

    @Override
    public void check(Topology topology) {
        links.check(topology);
    }

    @Override
    public List<String> targets() {
        return List.of(links.partition().description());
    }

    @Override
    public Footprint footprint() {
        Set<Service> probed = EnumSet.of(Service.LINK);
        // The other node's packet filter answers datagrams, even if its agents are down.
        if (links.scope().protocols() != Scope.Protocols.UDP) {
            probed.addAll(
                    switch (links.scope().services()) {
                        case ALL -> List.of(Service.CONSUL, Service.NOMAD, Service.VAULT);
                        case CONSUL -> List.of(Service.CONSUL);
                        case NOMAD -> List.of(Service.NOMAD);
                    });
        }
        Set<Way> pairs = new HashSet<>();
        Set<String> needs = new HashSet<>();
        for (Way way : links.partition().ways()) {
            pairs.add(way.from().compareTo(way.to()) < 0 ? way : way.reversed());
            for (Service service : probed) {
                needs.add(Footprint.agent(way.from(), service));
                needs.add(Footprint.agent(way.to(), service));
            }
        }
        return new Footprint(pairs, links.effect().cuts(), needs, Set.of());
    }

    @Override
    public Mechanism mechanism(FaultInjector injector) {
        return new NetworkMechanism(injector);
    }

    /** Changes the nodes' Toxiproxies and packet filters through {@code LinkControl}, and probes links with {@link LinkProof}. */
    private final class NetworkMechanism extends Mechanism {
        private final FaultInjector injector;
        private volatile HostSpeed answersBefore = HostSpeed.USUAL;

        NetworkMechanism(FaultInjector injector) {
            this.injector = injector;
        }

        @Override
        void checkApplies() {
            links.check(injector.cluster.topology());
            injector.linkControl.unsupported(links).ifPresent(reason -> {
                throw new UnsupportedFaultException(reason);
            });
        }

        @Override
        void checkBefore() {
            answersBefore = probeLinks(LinkProof::answersBefore);
        }

        /** The fault is already in the journal, so {@code linkFaults} has it. */
        @Override
        void inject() {
            injector.linkControl.change(otherFaults(), injector.linkFaults());
        }

        @Override
        boolean isLost() {
            return injector.linkControl.hasLost(injector.linkFaults(), otherFaults());
        }

        @Override
        void heal() {
            injector.linkControl.change(injector.linkFaults(), otherFaults());
        }

        @Override
        String awaitEffect() {
            return probeLinks(proof -> proof.awaitEffect(answersBefore));
        }

        @Override
        String awaitHealed() {
            return probeLinks(LinkProof::awaitHeal);
        }

        /** Runs a step of {@link LinkProof}; if that fails, throws a {@link FaultException}. */
        private <T> T probeLinks(Function<LinkProof, T> step) {
            try {
                Set<String> broken = injector.active().stream()
                        .flatMap(other -> other.fault().footprint().breaks().stream())
                        .collect(Collectors.toCollection(HashSet::new));
                injector.cluster.topology().nomadClients().stream()
                        .filter(client -> injector.blockerOfNomad(client).isPresent())
                        .filter(client -> !AgentSystem.nomad(injector.cluster).answers(client))
                        .forEach(client -> broken.add(Footprint.agent(client.name(), Service.NOMAD)));
                return step.apply(
                        new LinkProof(injector.cluster, links, otherFaults().values(), broken));
            } catch (LinkException | MachineException e) {
                throw new FaultException(String.valueOf(e.getMessage()), e);
            }
        }

        private Map<String, LinkFault> otherFaults() {
            Map<String, LinkFault> others = injector.linkFaults();
            others.remove(id);
            return others;
        }
    }
}
