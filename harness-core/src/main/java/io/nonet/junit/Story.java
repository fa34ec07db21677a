package io.nonet.junit;

import static java.util.Objects.requireNonNull;

import io.nonet.observe.Bound;
import io.nonet.observe.Observation.Check;
import io.nonet.observe.Observation.Measurement;
import io.nonet.observe.Observation.Step;
import io.nonet.observe.Timeline;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Runs a scenario as steps, checks and measurements, and records each of them on the run's timeline.
 *
 * <pre>{@code
 * story.step("stop the leader", () -> machine.powerOff());
 * story.check("the other two elect a new one", () -> assertThat(cluster.leaders().consulOfMost()).isNotEqualTo(old));
 * }</pre>
 *
 * <p>Write each description as a sentence, so that the report reads as what was done and what was proved. Thread-safe.
 */
public final class Story {
    /** Awaitility's message for a time-out: what was awaited, for how long, and in some cases the last value or failed assertion. */
    private static final Pattern TIMED_OUT = Pattern.compile(
            "Condition with alias '(.+?)' didn't complete within (.+?) because "
                    + "(?:assertion condition defined as a \\w+ expression in \\S+ (?:that uses (?:\\S+, )*\\S+ )?(?!null\\.$)(.+)\\."
                    + "|.*?(?:for input of <(.*)>\\.)?)",
            Pattern.DOTALL);

    private final Timeline timeline;

    /** A story that records on this timeline. */
    public Story(Timeline timeline) {
        this.timeline = requireNonNull(timeline, "timeline");
    }

    /** The reason for a failure, in words. For a time-out: what was awaited, for how long, and the last value. */
    public static String reason(Throwable failure) {
        String message = failure.getMessage();
        if (message == null || message.isBlank()) {
            return failure.getClass().getName();
        }
        Matcher timeout = TIMED_OUT.matcher(message);
        if (!(failure instanceof ConditionTimeoutException) || !timeout.matches()) {
            return message.strip();
        }
        String last = Stream.of(timeout.group(3), timeout.group(4))
                .filter(Objects::nonNull)
                .map(seen -> ": " + seen.strip())
                .findFirst()
                .orElse("");
        if (failure.getCause() instanceof TimeoutException) {
            last += "; the time ran out during a check";
        } else if (failure.getCause() != null) {
            last = ": " + reason(failure.getCause());
        }
        return "timed out after " + timeout.group(2) + " waiting for " + timeout.group(1) + last;
    }

    /** Runs a step and returns its result. An exception marks the step as failed and is thrown on. */
    public <T> T step(String description, Supplier<T> action) {
        timeline.record(Step.started(description));
        long start = timeline.nanos();
        try {
            T result = action.get();
            timeline.record(Step.finished(description, timeline.since(start)));
            return result;
        } catch (RuntimeException | Error e) {
            timeline.record(Step.failed(description, timeline.since(start), reason(e)));
            throw e;
        }
    }

    /** Runs a step. An exception marks the step as failed and is thrown on. */
    public void step(String description, Runnable action) {
        step(description, () -> {
            action.run();
            return Boolean.TRUE;
        });
    }

    /**
     * Runs a check.
     *
     * @param name what must hold, as a sentence
     * @param expectation throws an {@link AssertionError} or another exception if it does not hold, which is recorded and thrown on
     */
    public void check(String name, Runnable expectation) {
        try {
            expectation.run();
        } catch (RuntimeException | AssertionError e) {
            timeline.record(new Check(name, false, Optional.empty(), Optional.of(reason(e)), Optional.empty()));
            throw e;
        }
        timeline.record(new Check(name, true, Optional.empty(), Optional.empty(), Optional.empty()));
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
            check(name, expectation);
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
                name + " is within its bound", within, Optional.of(expected), Optional.of(actual), Optional.of(bound)));
        if (!within) {
            throw new AssertionError(name + ": expected " + expected + " (" + bound.formula() + "), but was " + actual);
        }
    }
}
