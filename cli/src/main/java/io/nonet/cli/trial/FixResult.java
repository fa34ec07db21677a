package io.nonet.cli.trial;

import java.util.List;
import java.util.Optional;

/**
 * What {@code --fix} has found.
 *
 * @param decisions one for each change that was advised, in the order in which they came up
 * @param after a trial of the kept changes with all disturbances; empty if none was kept
 */
record FixResult(List<Decision> decisions, Optional<TrialOutcome> after) {
    static final FixResult NOTHING = new FixResult(List.of(), Optional.empty());

    FixResult {
        decisions = List.copyOf(decisions);
    }

    enum Fate {
        KEPT,
        /** It was tried, and did not help. */
        DROPPED,
        /** It could not be written, or its turn did not come. */
        NOT_TRIED
    }

    /** @param reason whole sentences */
    record Decision(Change change, Fate fate, String reason) {}

    List<Decision> of(Fate fate) {
        return decisions.stream().filter(one -> one.fate() == fate).toList();
    }

    List<Change> kept() {
        return of(Fate.KEPT).stream().map(Decision::change).toList();
    }
}
