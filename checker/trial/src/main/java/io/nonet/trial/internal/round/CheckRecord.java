package io.nonet.trial.internal.round;

import java.util.List;
import java.util.Optional;

/** Records the runs of the user's own check ({@code --check}) during a disturbance, and after it. It has run at least once after it. */
public record CheckRecord(List<Run> during, List<Run> after) {
    public CheckRecord {
        during = List.copyOf(during);
        after = List.copyOf(after);
    }

    /**
     * One run of the check.
     *
     * @param start on the timeline
     * @param error why it failed; empty if it passed
     */
    public record Run(long start, Optional<String> error) {}

    /** Why the last run failed; empty if it passed. */
    public Optional<String> lastError() {
        return after.getLast().error();
    }

    /** The start of the first of the runs at the end that all failed; empty if the last one passed. */
    public static Optional<Long> failingSince(List<Run> runs) {
        Optional<Long> since = Optional.empty();
        for (Run run : runs) {
            since = run.error().isEmpty() ? Optional.empty() : Optional.of(since.orElse(run.start()));
        }
        return since;
    }
}
