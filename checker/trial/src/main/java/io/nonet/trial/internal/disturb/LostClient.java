package io.nonet.trial.internal.disturb;

import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;

/** A disturbance that cuts the power of a Nomad client until the jobs run elsewhere. */
final class LostClient implements DisturbanceAction {
    @Override
    public Impact impact() {
        return Impact.of(Kind.CRASH, DisturbanceEffect.HITS_CLIENT, DisturbanceEffect.TAKES_CLIENT_AWAY);
    }

    @Override
    public boolean suitsBatchJobs() {
        return true;
    }

    @Override
    public void run(RoundContext context) {
        ClientFaults.untilReplaced(context, context.faults::powerCut, context.recovery::awaitRequestsWithout);
    }
}
