package io.nonet.trial.internal.disturb;

import io.nonet.trial.internal.jobs.TrialJob;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Trait;

/** Rolls out a new version of one job after the other. */
final class RollingUpdate implements Disturber {
    @Override
    public Impact impact() {
        return Impact.of(Kind.GRACEFUL, Trait.UPDATES);
    }

    @Override
    public void run(Stage stage) {
        for (TrialJob job : stage.victims.aimAt(any -> true).stream()
                .map(stage.jobs::of)
                .distinct()
                .toList()) {
            JobUpdate.ofMeta(stage, job).await(false);
        }
    }
}
