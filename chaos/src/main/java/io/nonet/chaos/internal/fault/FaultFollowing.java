package io.nonet.chaos.internal.fault;

import io.nonet.chaos.ActiveFault;
import io.nonet.chaos.ServiceFault;
import io.nonet.chaos.TaskPartition;
import io.nonet.chaos.UnsupportedFaultException;
import io.nonet.chaos.link.internal.LinkControl;
import io.nonet.chaos.link.internal.TaskOrder;
import io.nonet.chaos.link.internal.TaskTraffic;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.NotReadyException;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.Parallel;
import io.nonet.topology.NodeSpec;
import java.util.List;

/** Keeps the active faults in place while nodes are added, removed or replaced. */
record FaultFollowing(Cluster cluster, Machines machines, InjectedFaults faults, LinkControl linkControl) {
    void during(List<NodeSpec> nodes, Runnable change) {
        for (ActiveFault active : faults.journal().read()) {
            if (active.fault() instanceof ServiceFault) {
                throw new UnsupportedFaultException("The fault " + active.id()
                        + " of a service cannot follow a change of the nodes. Heal it first.");
            }
        }
        boolean hadLinkFaults = !faults.journal().linkFaults().isEmpty();
        try {
            change.run();
        } catch (NotReadyException e) {
            // The machines may be new although an agent is late.
            if (machines.all().size() == cluster.topology().nodes().size()) {
                follow(nodes, hadLinkFaults);
            }
            throw e;
        }
        follow(nodes, hadLinkFaults);
    }

    private void follow(List<NodeSpec> nodes, boolean hadLinkFaults) {
        faults.journal()
                .locked(() -> faults.update(nodes.stream().map(NodeSpec::name).toList()));
        if (hadLinkFaults) {
            reapply();
            Parallel.forEach(
                    new TaskTraffic(cluster, machines).clients(),
                    client -> TaskTraffic.keepOnly(
                            client,
                            faults.journal().read().stream()
                                    .map(ActiveFault::id)
                                    .toList()));
            for (ActiveFault active : faults.journal().read()) {
                if (active.fault() instanceof TaskPartition partition) {
                    TaskOrder order = TaskPartitioning.order(partition, cluster, machines, faults.journal());
                    order.install();
                    order.apply(active.id());
                }
            }
        }
    }

    void reapply() {
        faults.journal().locked(() -> {
            linkControl.force(faults.journal().linkFaults());
            return linkControl;
        });
    }
}
