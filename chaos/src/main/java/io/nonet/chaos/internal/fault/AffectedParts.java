package io.nonet.chaos.internal.fault;

import io.nonet.chaos.AgentFault;
import io.nonet.chaos.Fault;
import io.nonet.chaos.NodeFault;
import io.nonet.chaos.ServiceFault;
import io.nonet.chaos.link.LinkFault;
import io.nonet.chaos.link.Partition;
import io.nonet.chaos.link.Way;
import io.nonet.observe.ClusterSystem;
import io.nonet.observe.Observation.Fault.Affected;
import io.nonet.observe.Observation.Fault.Sides;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Lists the nodes, agents and links that a fault affects, as data for the run file. */
final class AffectedParts {
    private AffectedParts() {}

    static Affected of(Fault fault) {
        Optional<LinkFault> links = fault.linkFault();
        if (links.isPresent()) {
            return traffic(links.get());
        }
        if (fault instanceof ServiceFault) {
            return Affected.ofTraffic(Optional.empty(), Optional.empty(), Optional.empty());
        }
        Optional<String> service =
                fault instanceof AgentFault agent ? Optional.of(agent.service().label()) : Optional.empty();
        return Affected.ofNode(((NodeFault) fault).node(), service);
    }

    private static Affected traffic(LinkFault links) {
        Optional<String> protocol = switch (links.scope().protocols()) {
            case TCP -> Optional.of("tcp");
            case UDP -> Optional.of("udp");
            case BOTH -> Optional.empty();
        };
        Optional<ClusterSystem> system = switch (links.scope().services()) {
            case CONSUL -> Optional.of(ClusterSystem.CONSUL);
            case NOMAD -> Optional.of(ClusterSystem.NOMAD);
            case ALL -> Optional.empty();
        };
        return Affected.ofTraffic(sides(links.partition().ways()), protocol, system);
    }

    /** The two sides that have exactly these directions between them; empty if there are none. Of a split, the smaller side is first. */
    private static Optional<Sides> sides(Set<Way> ways) {
        // If there are two sides, any one direction leads from one to the other.
        Way any = ways.iterator().next();
        List<String> from = ways.stream()
                .filter(way -> way.to().equals(any.to()))
                .map(Way::from)
                .toList();
        List<String> to = ways.stream()
                .filter(way -> way.from().equals(any.from()))
                .map(Way::to)
                .toList();
        if (from.stream().anyMatch(to::contains)) {
            return Optional.empty();
        }
        if (ways.equals(Partition.oneWay(from, to).ways())) {
            return Optional.of(new Sides(from, to, false));
        }
        if (ways.equals(Partition.split(List.of(from, to)).ways())) {
            return Optional.of(from.size() <= to.size() ? new Sides(from, to, true) : new Sides(to, from, true));
        }
        return Optional.empty();
    }
}
