package io.nonet.trial.internal.disturb;

import io.nonet.trial.internal.jobs.TrialJob;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;

/** A disturbance that rolls out a new version of one job after the other. */
final class RollingUpdate implements DisturbanceAction {
    @Override
    public Impact impact() {
        return Impact.of(Kind.GRACEFUL, DisturbanceEffect.UPDATES);
    }

    @Override
    public void run(RoundContext context) {
        for (TrialJob job : context.victims.aimAt(any -> true).stream()
                .map(context.jobs::of)
                .distinct()
                .toList()) {
            JobUpdate.ofMeta(context, job).await(false);
        }
    }
}
