package io.nonet.trial.internal.disturb;

import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Trait;

/** Drains a client, as an operator does. */
final class DrainedClient implements Disturber {
    @Override
    public Impact impact() {
        return Impact.of(Kind.GRACEFUL, Trait.DRAINS, Trait.HITS_CLIENT, Trait.TAKES_CLIENT_AWAY);
    }

    @Override
    public boolean suitsBatchJobs() {
        return true;
    }

    @Override
    public void run(Stage stage) {
        new ClientDrain(stage, any -> true).drain(Runnable::run);
    }
}
