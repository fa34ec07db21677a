package io.nonet.operator.internal;

import io.nonet.chaos.ActiveFault;
import io.nonet.chaos.internal.fault.FaultInjector;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.UnfinishedOperation;
import io.nonet.cluster.internal.Words;
import io.nonet.cluster.internal.operation.OperationCall;
import io.nonet.cluster.internal.running.ReadinessCheck;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.operator.Operator;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The cluster, the listener and the options that all calls of one {@link Operator} share.
 *
 * @param faultTime after which a call heals its faults
 * @param waits for the proof of a fault, the end of a drain, and the cluster after a change
 * @param operators makes an operator of a session, by which an interrupted operation is called again
 */
record Session(
        RunningCluster cluster,
        FaultInjector injector,
        Operator.Listener listener,
        boolean isForced,
        Optional<Duration> faultTime,
        boolean waits,
        Function<Session, Operator> operators)
        implements OperationCall {

    Session reportingTo(Operator.Listener other) {
        return new Session(cluster, injector, other, isForced, faultTime, waits, operators);
    }

    Session forced() {
        return new Session(cluster, injector, listener, true, faultTime, waits, operators);
    }

    Session lasting(Duration time) {
        return new Session(cluster, injector, listener, isForced, Optional.of(time), waits, operators);
    }

    Session withoutWaiting() {
        return new Session(cluster, injector, listener, isForced, faultTime, false, operators);
    }

    Caller caller() {
        return listener instanceof Caller command ? command : new Caller() {};
    }

    @Override
    public void indivisibly(Runnable work) {
        caller().indivisibly(() -> {
            work.run();
            return true;
        });
    }

    /** Begins the line of its result with the prefix. */
    void awaitReady(String prefix) {
        if (abandoned().isEmpty()) {
            awaitReady(prefix, cluster().readiness().check());
        } else {
            listener().note("An operation is unfinished. Not waiting until the cluster is ready.");
        }
    }

    private void awaitReady(String prefix, ReadinessCheck readiness) {
        List<String> others = injector().active().stream().map(ActiveFault::id).toList();
        if (others.isEmpty()) {
            listener().result(prefix + OperationCall.readyAgain(readiness.heal(OperationCall.RECOVERY)));
        } else {
            listener()
                    .note("Other faults are active: " + String.join(", ", others)
                            + ". Not waiting until the cluster is ready.");
        }
    }

    /**
     * Waits after an operation, which may leave clients drained. If faults or machines that are off keep the cluster from being ready, says
     * so, and waits only for the servers that work. After a forced one a leader may be lost for good, which needs no such long wait.
     */
    @Override
    public void awaitAsReadyAsPossible() {
        if (!waits()) {
            return;
        }

        List<NodeSpec> off = cluster.topology().nodes().stream()
                .filter(node ->
                        cluster.machines().find(node).filter(Machine::isUp).isEmpty())
                .toList();
        if (!off.isEmpty() || !injector().active().isEmpty()) {
            cluster.operations().awaitVotes();
        } else if (isForced()) {
            cluster.operations().awaitLeaders();
        }
        if (off.isEmpty()) {
            awaitReady("", cluster.readiness().check().despiteDrains());
        } else {
            listener().note("Off: " + Words.names(off) + ". Not waiting until the cluster is ready.");
        }
    }

    /** Returns the operations that no process works on. */
    List<UnfinishedOperation> abandoned() {
        return cluster().operations().unfinished().stream()
                .filter(operation -> !operation.isRunning())
                .toList();
    }

    @Override
    public void result(String line) {
        listener.result(line);
    }

    @Override
    public void step(String line) {
        listener.step(line);
    }

    @Override
    public void note(String line) {
        listener.note(line);
    }

    @Override
    public boolean mayBuild() {
        return caller().mayBuild();
    }

    @Override
    public void following(List<NodeSpec> nodes, Runnable change) {
        injector.following(nodes, change);
    }
}
