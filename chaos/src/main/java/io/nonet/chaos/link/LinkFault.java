package io.nonet.chaos.link;

import static java.util.Objects.requireNonNull;

import io.nonet.topology.Link;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Port;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A network fault: an effect on a part of the traffic between nodes.
 *
 * @param partition the affected directions between nodes
 */
public record LinkFault(Partition partition, Scope scope, Effect effect) {
    public LinkFault {
        requireNonNull(partition, "partition");
        requireNonNull(scope, "scope");
        requireNonNull(effect, "effect");
    }

    /** Drops all traffic in these directions. */
    public static LinkFault drop(Partition partition) {
        return new LinkFault(partition, Scope.ALL, new Effect.Drop());
    }

    /** Refuses connections in these directions. */
    public static LinkFault refuse(Partition partition) {
        return new LinkFault(partition, Scope.ALL, new Effect.Refuse());
    }

    /** Why no cluster supports this fault; empty if one may. */
    public Optional<String> unsupported() {
        if (!scope.tcp() && !effect.hitsUdp()) {
            return Optional.of("The fault " + effect.kind()
                    + " is not supported for UDP, only for TCP. For UDP use loss, drop or latency; latency needs a kernel"
                    + " with netem.");
        }
        if (!scope.udp() && !effect.hitsTcp()) {
            return Optional.of(
                    "Packet loss is not supported for TCP, which sends lost packets again. Use drop or latency.");
        }
        return Optional.empty();
    }

    /**
     * Checks that the topology has all nodes that the fault names, other than the host.
     *
     * @throws TopologyException if a node is missing; the message lists the known nodes
     */
    public void check(Topology topology) {
        partition.ways().stream()
                .flatMap(way -> Stream.of(way.from(), way.to()))
                .filter(name -> !name.equals(Link.HOST))
                .forEach(topology::node);
    }

    public boolean hitsTcp() {
        return scope.tcp() && effect.hitsTcp();
    }

    public boolean hitsUdp() {
        return scope.udp() && effect.hitsUdp();
    }

    /** Whether it delays datagrams. This needs netem, which not every kernel has. */
    public boolean delaysUdp() {
        return hitsUdp() && effect instanceof Effect.Latency;
    }

    /** Whether the packet filter drops datagrams for it. */
    public boolean dropsUdp() {
        return hitsUdp() && !delaysUdp();
    }

    public LinkFault tcpOnly() {
        return new LinkFault(partition, new Scope(Scope.Protocols.TCP, scope.services()), effect);
    }

    /** The affected links on which nodes send each other gossip datagrams. */
    public Stream<Link> gossipLinks(Topology topology) {
        return partition.waysBetweenNodes().stream().flatMap(way -> {
            NodeSpec to = topology.node(way.to());
            boolean nomad = topology.node(way.from()).is(Role.NOMAD_SERVER) && to.is(Role.NOMAD_SERVER);
            return Stream.of(Port.CONSUL_SERF, Port.NOMAD_SERF)
                    .filter(port -> (port == Port.CONSUL_SERF ? topology.hasConsul() : nomad) && scope.includes(port))
                    .map(port -> new Link(way.from(), to, port));
        });
    }
}
