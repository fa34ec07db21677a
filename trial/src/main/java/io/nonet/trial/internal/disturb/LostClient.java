package io.nonet.trial.internal.disturb;

import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Trait;

/** Cuts the power of a client until the jobs run elsewhere. */
final class LostClient implements Disturber {
    @Override
    public Impact impact() {
        return Impact.of(Kind.CRASH, Trait.HITS_CLIENT, Trait.TAKES_CLIENT_AWAY);
    }

    @Override
    public boolean suitsBatchJobs() {
        return true;
    }

    @Override
    public void run(Stage stage) {
        ClientFaults.untilReplaced(stage, stage.faults::powerCut, stage.comeback::awaitRequestsWithout);
    }
}
