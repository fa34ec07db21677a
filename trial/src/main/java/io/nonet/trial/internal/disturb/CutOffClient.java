package io.nonet.trial.internal.disturb;

import io.nonet.chaos.TaskPartition;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Trait;

/** Cuts a client and its tasks off from everything until the jobs run elsewhere. */
final class CutOffClient implements Disturber {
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
        ClientFaults.untilReplaced(
                stage, client -> TaskPartition.drop(ClientFaults.links(stage, stage.faults.leave(client))), away -> {
                    ClientFaults.sideBySide(stage);
                    stage.comeback.awaitRequestsWithout(away);
                });
    }
}
