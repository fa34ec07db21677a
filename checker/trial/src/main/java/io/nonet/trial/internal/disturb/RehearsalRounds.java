package io.nonet.trial.internal.disturb;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Gives the actions for the rounds of a rehearsal. */
public final class RehearsalRounds {
    private RehearsalRounds() {}

    public static DisturbanceAction withoutChange(Rehearsal rehearsal) {
        return new BaselineRollout(rehearsal);
    }

    /** Empty if no agent has got the change. */
    public static Optional<DisturbanceAction> wayBack(Rehearsal rehearsal) {
        return rehearsal.changed.isEmpty() ? Optional.empty() : Optional.of(new ChangeRollback(rehearsal));
    }

    /** The round of the change, given the findings that each job has had in the round without it. */
    public static DisturbanceAction rollout(Rehearsal rehearsal, Map<String, List<String>> findings) {
        rehearsal.failedBefore = Map.copyOf(findings);
        return new ChangeRollout(rehearsal);
    }
}
