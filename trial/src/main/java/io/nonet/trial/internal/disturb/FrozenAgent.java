package io.nonet.trial.internal.disturb;

import io.nonet.chaos.ProcessFault;
import io.nonet.cluster.Service;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Trait;

/** Freezes a client's Nomad agent until the jobs run elsewhere. */
final class FrozenAgent implements Disturber {
    @Override
    public Impact impact() {
        return Impact.of(Kind.GRACEFUL, Trait.HITS_CLIENT, Trait.TAKES_CLIENT_AWAY);
    }

    @Override
    public boolean suitsBatchJobs() {
        return true;
    }

    @Override
    public void run(Stage stage) {
        ClientFaults.untilReplaced(
                stage,
                client -> new ProcessFault(client.name(), Service.NOMAD, ProcessFault.Action.PAUSE),
                client -> ClientFaults.sideBySide(stage));
    }
}
