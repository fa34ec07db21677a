package io.nonet.trial.internal.disturb;

import io.nonet.jobs.internal.ClientAgent;
import io.nonet.topology.NodeSpec;
import io.nonet.trial.internal.round.Impact;

/** Restarts the Nomad agent of a client that has {@code drain_on_shutdown}, which makes a drain of it. */
final class DrainingRestart implements Disturber {
    @Override
    public Impact impact() {
        return new DrainedClient().impact();
    }

    @Override
    public void run(Stage stage) {
        NodeSpec client = stage.victims.pickClient(any -> true);
        if (new ClientAgent(stage.cluster, client).drainsAtStop()) {
            new ClientDrain(stage, client).byRestart();
        } else {
            RestartedAgent.restart(stage, client);
        }
    }
}
