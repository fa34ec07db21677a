package io.nonet.chaos;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonTypeName;
import io.nonet.chaos.link.LinkFault;
import io.nonet.chaos.link.Partition;
import io.nonet.chaos.link.Scope;
import io.nonet.topology.Link;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import java.util.List;
import java.util.Optional;

/**
 * A partition of nodes that also cuts their tasks off from each other. The packets of tasks are dropped, whatever happens to those of the
 * agents. Tasks on the same node still reach each other.
 */
@JsonTypeName("task-partition")
public record TaskPartition(LinkFault links) implements Fault {
    /** @throws TopologyException if the fault does not cut all traffic of its links */
    public TaskPartition {
        requireNonNull(links, "links");
        if (!links.effect().cuts() || !links.scope().equals(Scope.ALL)) {
            throw new TopologyException(
                    "a partition with tasks",
                    "a cut of all protocols and agents",
                    links.effect() + ", " + links.scope());
        }
    }

    public static TaskPartition drop(Partition partition) {
        return new TaskPartition(LinkFault.drop(partition));
    }

    /** A fault that cuts these nodes off, with their tasks if they can have any. For this module only. */
    public static Fault isolating(List<NodeSpec> nodes, LinkFault links) {
        boolean cutsAll = links.effect().cuts() && links.scope().equals(Scope.ALL);
        return cutsAll && nodes.stream().anyMatch(node -> node.is(Role.NOMAD_CLIENT))
                ? new TaskPartition(links)
                : new NetworkFault(links);
    }

    private NetworkFault ofAgents() {
        return new NetworkFault(links);
    }

    @Override
    public String kind() {
        return ofAgents().kind();
    }

    @Override
    public List<String> targets() {
        return ofAgents().targets();
    }

    @Override
    public String deed() {
        return ofAgents().deed() + ", tasks too";
    }

    @Override
    public void check(Topology topology) {
        links.check(topology);
        if (links.partition().ways().stream()
                .map(way -> List.of(way.from(), way.to()))
                .filter(ends -> !ends.contains(Link.HOST))
                .flatMap(List::stream)
                .noneMatch(node -> topology.node(node).is(Role.NOMAD_CLIENT))) {
            throw new TopologyException(
                    "a partition with tasks", "a Nomad client that is cut off from another node", "none");
        }
    }

    @Override
    public Footprint footprint() {
        return ofAgents().footprint();
    }

    @Override
    public Optional<LinkFault> linkFault() {
        return Optional.of(links);
    }
}
