package io.nonet.observe;

import static java.util.Objects.requireNonNull;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Records the observations of a run with their times, and passes them to listeners. Append-only and thread-safe.
 *
 * <p>Everything stays in memory until the run ends.
 */
public final class Timeline {
    private final Clock clock;
    private final LongSupplier nanoTime;
    private final long startNanoTime;
    private final List<TimedObservation<?>> recorded = new ArrayList<>();
    private final List<ObservationListener> listeners = new ArrayList<>();
    private volatile Redaction redaction = Redaction.PRIVATE_KEYS;

    /** Whether listeners are being called. */
    private boolean notifying;

    /**
     * Starts a timeline now.
     *
     * @param nanoTime a monotonic clock in nanoseconds, with any origin
     */
    public Timeline(Clock clock, LongSupplier nanoTime) {
        this.clock = requireNonNull(clock, "clock");
        this.nanoTime = requireNonNull(nanoTime, "nanoTime");
        this.startNanoTime = nanoTime.getAsLong();
    }

    /** Starts a timeline now, with {@link System#nanoTime()} as its monotonic clock. */
    public static Timeline start(Clock clock) {
        return new Timeline(clock, System::nanoTime);
    }

    /** The current time of the wall clock. */
    public Instant instant() {
        return clock.instant();
    }

    /** Nanoseconds since the start of the run. */
    public long nanos() {
        return nanoTime.getAsLong() - startNanoTime;
    }

    /** The time that has passed since a moment on this timeline. */
    public Duration since(long nanos) {
        return Duration.ofNanos(nanos() - nanos);
    }

    /**
     * Records an observation with the current time. Returns after all listeners were called.
     *
     * @throws IllegalStateException if a listener calls it
     * @throws RuntimeException of the first listener that failed; the observation is still recorded
     */
    public synchronized <T extends Observation> TimedObservation<T> record(T observation) {
        requireNonNull(observation, "observation");
        requireNotNotifying();
        var timed = new TimedObservation<>(clock.instant(), nanos(), redaction.applyTo(observation));
        recorded.add(timed);
        call(listeners, List.of(timed));
        return timed;
    }

    /**
     * Runs an action, and records it as a step. An exception marks the step as failed and is thrown on.
     *
     * @param reason the words for such an exception
     */
    public <T> T run(Observation.Step started, Supplier<T> action, Function<Throwable, String> reason) {
        record(started);
        long start = nanos();
        try {
            T result = action.get();
            record(started.finishedAfter(since(start)));
            return result;
        } catch (RuntimeException | Error e) {
            record(started.failedAfter(since(start), reason.apply(e)));
            throw e;
        }
    }

    /** Replaces these texts with {@code [redacted]} in everything that is recorded from now on. */
    public synchronized void keepSecret(Collection<String> secrets) {
        redaction = redaction.and(secrets);
    }

    /** Redacts the secrets of an earlier run on the same cluster, whose logs may still have them. */
    public synchronized void keepSecretsOf(Timeline earlier) {
        redaction = redaction.and(earlier.redaction());
    }

    /** Removes the run's secrets from texts that are not recorded here, such as logs and messages of exceptions. */
    public Redaction redaction() {
        return redaction;
    }

    /** Adds a listener, which first gets everything recorded so far. */
    public synchronized void addListener(ObservationListener listener) {
        requireNonNull(listener, "listener");
        requireNotNotifying();
        listeners.add(listener);
        call(List.of(listener), recorded);
    }

    /** Does nothing if it is no listener. */
    public synchronized void removeListener(ObservationListener listener) {
        requireNotNotifying();
        listeners.remove(listener);
    }

    /** Everything recorded so far. */
    public synchronized Observations snapshot() {
        return new Observations(recorded);
    }

    private void requireNotNotifying() {
        if (notifying) {
            throw new IllegalStateException("A listener must not use the timeline that is calling it");
        }
    }

    private void call(List<ObservationListener> called, List<TimedObservation<?>> observations) {
        @Nullable RuntimeException failure = null;
        notifying = true;
        for (TimedObservation<?> observation : observations) {
            for (ObservationListener listener : called) {
                try {
                    listener.seen(observation);
                } catch (RuntimeException e) {
                    if (failure == null) {
                        failure = e;
                    } else if (!failure.equals(e)) {
                        failure.addSuppressed(e);
                    }
                }
            }
        }
        notifying = false;
        if (failure != null) {
            throw failure;
        }
    }
}
