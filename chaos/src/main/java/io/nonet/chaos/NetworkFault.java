package io.nonet.chaos;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonTypeName;
import io.nonet.chaos.link.Effect;
import io.nonet.chaos.link.LinkFault;
import io.nonet.chaos.link.Partition;
import io.nonet.chaos.link.Scope;
import io.nonet.chaos.link.Way;
import io.nonet.cluster.Service;
import io.nonet.topology.Topology;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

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
    public Optional<LinkFault> linkFault() {
        return Optional.of(links);
    }
}
