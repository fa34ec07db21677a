package io.nonet.operator;

import io.nonet.cluster.internal.RunningCluster;
import io.nonet.chaos.ActiveFault;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.ReadinessCheck;
import io.nonet.cluster.internal.Machine;
import io.nonet.operator.internal.Limits;
import io.nonet.operator.internal.Words;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Waits until a cluster is ready again after an operation, as far as its active faults allow. */
record Recovery(Session session) {
    /** Begins the line of its result with the prefix. */
    void awaitReady(String prefix) {
        if (new Healing(session).abandoned().isEmpty()) {
            awaitReady(prefix, RunningCluster.of(session.cluster()).readiness().check());
        } else {
            session.listener().note("An operation is unfinished. Not waiting until the cluster is ready.");
        }
    }

    /**
     * Waits after an operation, which may leave clients drained. If faults or machines that are off keep the cluster from being ready, says
     * so, and waits only for the servers that work. After a forced one a leader may be lost for good, which needs no such long wait.
     */
    void awaitAsReadyAsPossible() {
        if (!session.waits()) {
            return;
        }
        Cluster cluster = session.cluster();
        List<NodeSpec> off = cluster.topology().nodes().stream()
                .filter(node ->
                        RunningCluster.of(cluster).machines().find(node).filter(Machine::isUp).isEmpty())
                .toList();
        if (!off.isEmpty() || !session.injector().active().isEmpty()) {
            RunningCluster.of(cluster).operations().awaitVotes();
        } else if (session.isForced()) {
            RunningCluster.of(cluster).operations().awaitLeaders();
        }
        if (off.isEmpty()) {
            awaitReady("", RunningCluster.of(cluster).readiness().check().despiteDrains());
        } else {
            session.listener().note("Off: " + Words.names(off) + ". Not waiting until the cluster is ready.");
        }
    }

    private void awaitReady(String prefix, ReadinessCheck readiness) {
        List<String> others =
                session.injector().active().stream().map(ActiveFault::id).toList();
        if (others.isEmpty()) {
            session.listener().result(prefix + readyAgain(readiness.heal(Limits.RECOVERY)));
        } else {
            session.listener()
                    .note("Other faults are active: " + String.join(", ", others)
                            + ". Not waiting until the cluster is ready.");
        }
    }

    /** The words for a recovery, which has no time if Nonet has repaired something. */
    static String readyAgain(Optional<Duration> took) {
        return "ready again after " + took.map(Words::seconds).orElse("help by Nonet");
    }
}
