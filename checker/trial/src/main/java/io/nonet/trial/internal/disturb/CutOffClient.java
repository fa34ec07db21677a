package io.nonet.trial.internal.disturb;

import io.nonet.chaos.TaskPartition;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;

/** A disturbance that cuts a Nomad client and its tasks off from the network until the jobs run elsewhere. */
final class CutOffClient implements DisturbanceAction {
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
        ClientFaults.untilReplaced(
                context,
                client -> TaskPartition.drop(ClientFaults.links(context, context.faults.leave(client))),
                away -> {
                    ClientFaults.sideBySide(context);
                    context.recovery.awaitRequestsWithout(away);
                });
    }
}
