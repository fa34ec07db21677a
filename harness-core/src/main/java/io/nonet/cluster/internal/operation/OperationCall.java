package io.nonet.cluster.internal.operation;

import static java.util.Objects.requireNonNull;

import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.observe.Observation.Step;
import io.nonet.observe.Observation.StepStage;
import io.nonet.observe.ObservationListener;
import io.nonet.observe.internal.Repair;
import io.nonet.support.internal.MessageText;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.TopologyException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** One call of an operator, as a procedure sees it: how it was asked for, and who is told of its steps. */
public interface OperationCall {

    /**
     * For a cluster to become ready after its faults are healed. A server that was cut off gets its vote back after 10 s of good health.
     * Gossip contacts lost members every 30 s. A server that returns late needs both once more.
     */
    Duration RECOVERY = Duration.ofMinutes(3);

    RunningCluster cluster();

    /** Whether to go on where Nonet would refuse. */
    boolean isForced();

    /** Whether to wait for leaders after a change. */
    boolean waits();

    /** Whether the image of another version may be built. */
    boolean mayBuild();

    /** Tells what was done. */
    void result(String line);

    /** Tells of a step that begins. */
    void step(String description);

    void note(String line);

    /** Runs work that the end of the process must not leave half done. */
    void indivisibly(Runnable work);

    /** Runs a change of these nodes, and lets the active faults follow it. */
    void following(List<NodeSpec> nodes, Runnable change);

    /** Waits until the cluster is ready, or as close to that as its faults and its machines that are off allow. */
    void awaitAsReadyAsPossible();

    /**
     * Reports that the cluster is ready again.
     *
     * @param took empty if Nonet had to help
     */
    static String readyAgain(Optional<Duration> took) {
        return "ready again after " + took.map(MessageText::seconds).orElse("help by Nonet");
    }

    /** All if there are no words. */
    default List<NodeSpec> nodesOrAll(List<String> words) {
        return words.isEmpty() ? cluster().topology().nodes() : cluster().nodes(words.toArray(String[]::new));
    }

    /** At least one word. */
    default List<NodeSpec> nodes(List<String> words) {
        return nodesOrAll(requireAny(words));
    }

    static List<String> requireAny(List<String> words) {
        if (words.isEmpty()) {
            throw new TopologyException("nodes", "at least one, or all", "none");
        }
        return words;
    }

    /** Runs operations, past their refusals if this is forced. */
    default void perhapsForced(Runnable operations) {
        if (isForced()) {
            cluster().operations().forced(operations);
        } else {
            operations.run();
        }
    }

    /** Runs a change, which succeeds only if Consul and Nomad have leaders afterwards. */
    default <T> T change(Supplier<T> change) {
        AtomicReference<T> result = new AtomicReference<>();
        withSteps(() -> {
            perhapsForced(() -> result.set(change.get()));
            if (waits()) {
                cluster().operations().awaitLeaders();
            }
        });
        return requireNonNull(result.get());
    }

    default void change(Runnable change) {
        change(() -> {
            change.run();
            return true;
        });
    }

    /** Tells the listener of each step that the work begins on the cluster's timeline. */
    default void withSteps(Runnable work) {
        long from = cluster().timeline().nanos();
        ObservationListener steps = seen -> {
            if (seen.nanos() > from
                    && seen.observation() instanceof Step step
                    && step.stage() == StepStage.STARTED
                    && !step.isWarning()
                    && !step.id().equals(Optional.of(Repair.STEP_ID))) {
                step(step.description());
            }
        };
        cluster().timeline().addListener(steps);
        try {
            work.run();
        } finally {
            cluster().timeline().removeListener(steps);
        }
    }

    default void warn(String warning) {
        cluster().timeline().record(Step.warning(warning));
    }

    /** The end of a command that the user may type next. */
    default String nameOption() {
        return " --name " + cluster().name();
    }
}
