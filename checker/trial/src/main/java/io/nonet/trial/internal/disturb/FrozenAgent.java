package io.nonet.trial.internal.disturb;

import io.nonet.chaos.ProcessFault;
import io.nonet.cluster.Service;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;

/** A disturbance that freezes a client's Nomad agent until the jobs run elsewhere. */
final class FrozenAgent implements DisturbanceAction {
    @Override
    public Impact impact() {
        return Impact.of(Kind.GRACEFUL, DisturbanceEffect.HITS_CLIENT, DisturbanceEffect.TAKES_CLIENT_AWAY);
    }

    @Override
    public boolean suitsBatchJobs() {
        return true;
    }

    @Override
    public void run(RoundContext context) {
        ClientFaults.untilReplaced(
                context,
                client -> new ProcessFault(client.name(), Service.NOMAD, ProcessFault.Action.PAUSE),
                client -> ClientFaults.sideBySide(context));
    }
}
