package io.nonet.operator;

import io.nonet.cluster.internal.RunningCluster;
import static java.util.Objects.requireNonNull;

import io.nonet.chaos.internal.fault.FaultInjector;
import io.nonet.cluster.Cluster;
import io.nonet.observe.Observation.Step;
import io.nonet.observe.Observation.StepStage;
import io.nonet.observe.ObservationListener;
import io.nonet.observe.internal.Repair;
import io.nonet.operator.internal.Caller;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.TopologyException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * The cluster, the listener and the options that all calls of one {@link Operator} share.
 *
 * @param faultTime after which a call heals its faults
 * @param waits for the proof of a fault, the end of a drain, and the cluster after a change
 */
record Session(
        Cluster cluster,
        FaultInjector injector,
        Operator.Listener listener,
        boolean isForced,
        Optional<Duration> faultTime,
        boolean waits) {
    static Session of(Cluster cluster) {
        return new Session(cluster, new FaultInjector(cluster), line -> {}, false, Optional.empty(), true);
    }

    Session reportingTo(Operator.Listener other) {
        return new Session(cluster, injector, other, isForced, faultTime, waits);
    }

    Session forced() {
        return new Session(cluster, injector, listener, true, faultTime, waits);
    }

    Session lasting(Duration time) {
        return new Session(cluster, injector, listener, isForced, Optional.of(time), waits);
    }

    Session withoutWaiting() {
        return new Session(cluster, injector, listener, isForced, faultTime, false);
    }

    Caller caller() {
        return listener instanceof Caller command ? command : new Caller() {};
    }

    void indivisibly(Runnable work) {
        caller().indivisibly(() -> {
            work.run();
            return true;
        });
    }

    /** All if there are no words. */
    List<NodeSpec> nodesOrAll(List<String> words) {
        return words.isEmpty() ? cluster.topology().nodes() : cluster.nodes(words.toArray(String[]::new));
    }

    /** At least one word. */
    List<NodeSpec> nodes(List<String> words) {
        return nodesOrAll(requireAny(words));
    }

    static List<String> requireAny(List<String> words) {
        if (words.isEmpty()) {
            throw new TopologyException("nodes", "at least one, or all", "none");
        }
        return words;
    }

    /** Runs operations, past their refusals if this is forced. */
    void perhapsForced(Runnable operations) {
        if (isForced) {
            RunningCluster.of(cluster).operations().forced(operations);
        } else {
            operations.run();
        }
    }

    /** Runs a change, which succeeds only if Consul and Nomad have leaders afterwards. */
    <T> T change(Supplier<T> change) {
        AtomicReference<T> result = new AtomicReference<>();
        withSteps(() -> {
            perhapsForced(() -> result.set(change.get()));
            if (waits) {
                RunningCluster.of(cluster).operations().awaitLeaders();
            }
        });
        return requireNonNull(result.get());
    }

    void change(Runnable change) {
        change(() -> {
            change.run();
            return true;
        });
    }

    /** Tells the listener of each step that the work begins on the cluster's timeline. */
    void withSteps(Runnable work) {
        long from = cluster.timeline().nanos();
        ObservationListener steps = seen -> {
            if (seen.nanos() > from
                    && seen.observation() instanceof Step step
                    && step.stage() == StepStage.STARTED
                    && !step.isWarning()
                    && !step.id().equals(Optional.of(Repair.STEP_ID))) {
                listener.step(step.description());
            }
        };
        cluster.timeline().addListener(steps);
        try {
            work.run();
        } finally {
            cluster.timeline().removeListener(steps);
        }
    }

    void warn(String warning) {
        cluster.timeline().record(Step.warning(warning));
    }

    /** The end of a command that the user may type next. */
    String nameOption() {
        return " --name " + cluster.name();
    }
}
