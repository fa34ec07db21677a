package io.nonet.trial.internal.disturb;

import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;

/** A disturbance that drains a Nomad client, as an operator does. */
final class DrainedClient implements DisturbanceAction {
    @Override
    public Impact impact() {
        return Impact.of(
                Kind.GRACEFUL,
                DisturbanceEffect.DRAINS,
                DisturbanceEffect.HITS_CLIENT,
                DisturbanceEffect.TAKES_CLIENT_AWAY);
    }

    @Override
    public boolean suitsBatchJobs() {
        return true;
    }

    @Override
    public void run(RoundContext context) {
        new ClientDrain(context, any -> true).drain(Runnable::run);
    }
}
