package io.nonet.trial.internal.fix;

import io.nonet.trial.internal.run.TrialOutcome;
import java.util.List;
import java.util.Optional;

/**
 * The changes that {@code nonet try --fix} has tried, and which of them it keeps.
 *
 * @param decisions one for each change that was advised, in the order in which they came up
 * @param after a trial of the kept changes with all disturbances; empty if none was kept, or the search has not got that far
 */
public record FoundChanges(List<Decision> decisions, Optional<TrialOutcome> after) {

    public FoundChanges {
        decisions = List.copyOf(decisions);
    }

    public enum Fate {
        KEPT,
        /** It was tried, and did not help. */
        DROPPED,
        /** It could not be written, or its turn did not come. */
        NOT_TRIED
    }

    /** What became of a change, and why, in whole sentences. */
    public record Decision(Change change, Fate fate, String reason) {}

    public List<Decision> of(Fate fate) {
        return decisions.stream().filter(one -> one.fate() == fate).toList();
    }

    public List<Change> kept() {
        return of(Fate.KEPT).stream().map(Decision::change).toList();
    }
}
