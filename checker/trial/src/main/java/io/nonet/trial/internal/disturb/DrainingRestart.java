package io.nonet.trial.internal.disturb;

import io.nonet.jobs.internal.ClientAgent;
import io.nonet.topology.NodeSpec;
import io.nonet.trial.internal.round.Impact;

/** A disturbance that restarts the Nomad agent of a client with {@code drain_on_shutdown}, which turns the restart into a drain. */
final class DrainingRestart implements DisturbanceAction {
    @Override
    public Impact impact() {
        return new DrainedClient().impact();
    }

    @Override
    public void run(RoundContext context) {
        NodeSpec client = context.victims.pickClient(any -> true);
        if (new ClientAgent(context.cluster, client).drainsAtStop()) {
            new ClientDrain(context, client).byRestart();
        } else {
            RestartedAgent.restart(context, client);
        }
    }
}
