package io.nonet.chaos.internal.fault;

import io.nonet.chaos.ActiveFault;
import io.nonet.chaos.NetworkFault;
import io.nonet.chaos.TaskPartition;
import io.nonet.chaos.link.Way;
import io.nonet.chaos.link.internal.LinkControl;
import io.nonet.chaos.link.internal.TaskOrder;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.running.AgentSystems;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** The mechanism of {@link TaskPartition}, which cuts the traffic of agents and tasks together. */
final class TaskPartitioning extends TaskMechanism {
    private final TaskPartition fault;

    private final Mechanism ofAgents;

    TaskPartitioning(
            TaskPartition fault,
            Cluster cluster,
            Machines machines,
            AgentSystems systems,
            FaultJournal journal,
            LinkControl linkControl) {
        super(cluster, machines, () -> order(fault, cluster, machines, journal));
        this.ofAgents =
                new NetworkMechanism(new NetworkFault(fault.links()), cluster, machines, systems, journal, linkControl);
        this.fault = fault;
    }

    private Mechanism agents() {
        ofAgents.id = id;
        return ofAgents;
    }

    @Override
    void checkApplies() {
        fault.check(traffic.cluster().topology());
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

    /** The order for the tasks. Its proof leaves out what other such faults cut. */
    static TaskOrder order(TaskPartition fault, Cluster cluster, Machines machines, FaultJournal journal) {
        Set<Way> cutByOthers = new HashSet<>();
        for (ActiveFault active : journal.read()) {
            if (active.fault() instanceof TaskPartition other && !other.equals(fault)) {
                other.links().partition().ways().forEach(way -> cutByOthers.addAll(List.of(way, way.reversed())));
            }
        }
        return TaskOrder.ofNodes(cluster, machines, fault.links().partition(), cutByOthers);
    }
}
