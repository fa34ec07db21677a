package io.nonet.chaos;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonTypeName;
import io.nonet.chaos.link.LinkFault;
import io.nonet.chaos.link.Partition;
import io.nonet.chaos.link.Scope;
import io.nonet.chaos.link.TaskOrder;
import io.nonet.chaos.link.Way;
import io.nonet.cluster.internal.Parallel;
import io.nonet.topology.Link;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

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

    /** The order for the tasks. Its proof leaves out what other such faults cut. */
    TaskOrder order(FaultInjector injector) {
        Set<Way> cutByOthers = new HashSet<>();
        for (ActiveFault active : injector.active()) {
            if (active.fault() instanceof TaskPartition other && !other.equals(this)) {
                other.links.partition().ways().forEach(way -> cutByOthers.addAll(List.of(way, way.reversed())));
            }
        }
        return TaskOrder.ofNodes(injector.cluster, links.partition(), cutByOthers);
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
    public Mechanism mechanism(FaultInjector injector) {
        return new Both(injector);
    }

    private final class Both extends TaskMechanism {
        private final Mechanism ofAgents;

        Both(FaultInjector injector) {
            super(injector.cluster, () -> order(injector));
            this.ofAgents = ofAgents().mechanism(injector);
        }

        private Mechanism agents() {
            ofAgents.id = id;
            return ofAgents;
        }

        @Override
        void checkApplies() {
            check(traffic.cluster().topology());
            agents().checkApplies();
        }

        @Override
        void checkBefore() {
            Parallel.run(List.of(agents()::checkBefore, super::checkBefore));
        }

        @Override
        void inject() {
            Parallel.run(List.of(agents()::inject, super::inject));
        }

        @Override
        boolean isLost() {
            return super.isLost() || agents().isLost();
        }

        @Override
        void heal() {
            Parallel.run(List.of(agents()::heal, super::heal));
        }

        @Override
        String awaitEffect() {
            return both(agents()::awaitEffect, super::awaitEffect);
        }

        @Override
        String awaitHealed() {
            return both(agents()::awaitHealed, super::awaitHealed);
        }

        private static String both(Supplier<String> ofAgents, Supplier<String> ofTasks) {
            return String.join("; tasks: ", Parallel.map(List.of(ofAgents, ofTasks), Supplier::get));
        }
    }
}
