package io.nonet.observe.internal;

import static java.util.Objects.requireNonNull;

import io.nonet.observe.Observation.RunStarted;
import io.nonet.observe.Observations;
import java.util.OptionalInt;

/**
 * A run that was read from its file.
 *
 * @param observations all observations, including {@code started}
 * @param cutOffAtLine the number of the last line, counted from 1, if the harness was killed while writing it
 */
public record RecordedRun(RunStarted started, Observations observations, OptionalInt cutOffAtLine) {
    public RecordedRun {
        requireNonNull(started, "started");
        requireNonNull(observations, "observations");
        requireNonNull(cutOffAtLine, "cutOffAtLine");
    }
}
