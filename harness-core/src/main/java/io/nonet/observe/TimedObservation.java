package io.nonet.observe;

import static java.util.Objects.requireNonNull;

import java.time.Instant;

/**
 * An observation with its time.
 *
 * @param time by the wall clock, which may jump
 * @param nanos since the start of the run, by a monotonic clock; use it for order and durations
 */
public record TimedObservation<T extends Observation>(Instant time, long nanos, T observation) {
    public TimedObservation {
        requireNonNull(time, "time");
        requireNonNull(observation, "observation");
    }
}
