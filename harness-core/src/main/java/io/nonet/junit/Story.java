package io.nonet.junit;

import static java.util.Objects.requireNonNull;

import io.nonet.cluster.internal.TimingError;
import io.nonet.junit.internal.FailureWords;
import io.nonet.junit.internal.VacuousScenarioError;
import io.nonet.observe.Bound;
import io.nonet.observe.Observation.Check;
import io.nonet.observe.Observation.Measurement;
import io.nonet.observe.Observation.Step;
import io.nonet.observe.Timeline;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Runs a scenario as steps, checks and measurements, and records each of them on the run's timeline.
 *
 * <pre>{@code
 * story.step("stop the leader", () -> machine.powerOff());
 * story.check("the other two elect a new one", () -> assertThat(cluster.leaders().consulOfMost()).isNotEqualTo(old));
 * }</pre>
 *
 * <p>Write each description as a sentence, so that the report reads as what was done and what was proved. A step or a check may
 * also have an id, such as {@code stop-leader}, by which {@code nonet report compare} finds it again after it was reworded. Thread-safe.
 */
public final class Story {
    private final Timeline timeline;

    /** A story that records on this timeline. */
    public Story(Timeline timeline) {
        this.timeline = requireNonNull(timeline, "timeline");
    }

    /**
     * Runs a step and returns its result. An exception marks the step as failed and is thrown on. The step is recorded as a wait if its
     * description begins with the word {@code wait}.
     */
    public <T> T step(String description, Supplier<T> action) {
        return run(Step.started(description), action);
    }

    /** Runs a step. An exception marks the step as failed and is thrown on. */
    public void step(String description, Runnable action) {
        step(description, withResult(action));
    }

    /** Runs a step that has an id, and returns its result. */
    public <T> T step(String id, String description, Supplier<T> action) {
        return run(Step.started(description).withId(id), action);
    }

    /** Runs a step that has an id. */
    public void step(String id, String description, Runnable action) {
        step(id, description, withResult(action));
    }

    /**
     * Runs a step that only waits, and returns its result. An exception marks the step as failed and is thrown on.
     *
     * @param limit how long it may take; only recorded
     * @param wait does the waiting, and gives up at the limit
     */
    public <T> T await(String description, Duration limit, Supplier<T> wait) {
        return run(Step.waiting(description, limit), wait);
    }

    /** Runs a step that only waits; see {@link #await(String, Duration, Supplier)}. */
    public void await(String description, Duration limit, Runnable wait) {
        await(description, limit, withResult(wait));
    }

    /** Runs a wait that has an id, and returns its result. */
    public <T> T await(String id, String description, Duration limit, Supplier<T> wait) {
        return run(Step.waiting(description, limit).withId(id), wait);
    }

    /** Runs a wait that has an id. */
    public void await(String id, String description, Duration limit, Runnable wait) {
        await(id, description, limit, withResult(wait));
    }

    private <T> T run(Step started, Supplier<T> action) {
        return timeline.run(started, action, FailureWords::reason);
    }

    private static Supplier<Boolean> withResult(Runnable action) {
        return () -> {
            action.run();
            return Boolean.TRUE;
        };
    }

    /**
     * Runs a check.
     *
     * @param name what must hold, as a sentence
     * @param expectation throws an {@link AssertionError} or another exception if it does not hold, which is recorded and thrown on
     */
    public void check(String name, Runnable expectation) {
        runCheck(Optional.empty(), name, expectation);
    }

    /** Runs a check that has an id. */
    public void check(String id, String name, Runnable expectation) {
        runCheck(Optional.of(id), name, expectation);
    }

    private void runCheck(Optional<String> id, String name, Runnable expectation) {
        try {
            expectation.run();
        } catch (RuntimeException | AssertionError e) {
            recordCheck(id, name, Optional.of(FailureWords.reason(e)));
            throw e;
        }
        recordCheck(id, name, Optional.empty());
    }

    private void recordCheck(Optional<String> id, String name, Optional<String> failure) {
        timeline.record(
                new Check(name, failure.isEmpty(), Optional.empty(), failure, Optional.empty(), id, Optional.empty()));
    }

    /**
     * Checks a precondition without which the other checks prove nothing, such as enough traffic.
     *
     * @throws VacuousScenarioError if the expectation fails
     */
    public void premise(String name, Runnable expectation) {
        try {
            check(name, expectation);
        } catch (AssertionError | ConditionTimeoutException e) {
            throw new VacuousScenarioError(name, e);
        }
    }

    /**
     * Checks that there was enough of something, such as answers, since a time on the timeline. If that is the start of the run, this is a
     * {@link #premise}: with too little traffic the run proves nothing. Later it is a {@link #check}: what no longer answers has failed.
     *
     * @param since nanoseconds since the start of the run; 0 for the start
     */
    public void enoughSince(long since, String name, Runnable expectation) {
        if (since == 0) {
            premise(name, expectation);
        } else {
            check(name, TimingError.unless(expectation));
        }
    }

    /** Records a warning, such as something that the test cannot show. Reports put it near the verdict. */
    public void warn(String warning) {
        timeline.record(Step.warning(warning));
    }

    /** Records a measured number. */
    public void measure(String name, double value, String unit) {
        timeline.record(new Measurement(name, value, unit, Optional.empty()));
    }

    /**
     * Records a measured time in seconds, and checks that it is within the bound.
     *
     * @param bound in the unit {@code s}
     * @throws AssertionError if the time is longer
     */
    public void measure(String name, Duration value, Bound bound) {
        double seconds = value.toNanos() / 1e9;
        timeline.record(new Measurement(name, seconds, "s", Optional.of(bound)));
        boolean within = seconds <= bound.limit();
        String expected = String.format(Locale.ROOT, "at most %.3f s", bound.limit());
        String actual = String.format(Locale.ROOT, "%.3f s", seconds);
        timeline.record(new Check(
                        name + " is within its bound",
                        within,
                        Optional.of(expected),
                        Optional.of(actual),
                        Optional.of(bound))
                .withMeasurement(name));
        if (!within) {
            throw new TimingError(name + ": expected " + expected + " (" + bound.formula() + "), but was " + actual);
        }
    }
}
