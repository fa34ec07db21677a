package io.nonet.trial.internal.disturb;

import io.nonet.chaos.ProcessFault;
import io.nonet.cluster.Service;
import io.nonet.jobs.internal.ClientAgent;
import io.nonet.jobs.internal.model.TemplateBlock;
import io.nonet.topology.NodeSpec;
import io.nonet.trial.internal.round.Impact;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** A disturbance that restarts the Nomad agent of a client with {@code drain_on_shutdown}, which turns the restart into a drain. */
final class DrainingRestart implements DisturbanceAction {
    private static final Duration TO_RENDER = Duration.ofSeconds(3);

    /** Nomad's usual splay, and more. */
    private static final Duration LONGEST_SPLAY = Duration.ofSeconds(15);

    @Override
    public Impact impact() {
        return new DrainedClient().impact();
    }

    @Override
    public void run(RoundContext context) {
        NodeSpec client = context.victims.pickClient(any -> true);
        if (new ClientAgent(context.cluster, context.cluster.machines(), client).drainsAtStop()) {
            new ClientDrain(context, client).byRestart();
        } else {
            restart(context, client);
        }
    }

    static void restart(RoundContext context, NodeSpec client) {
        Duration splay = context.jobs.groups().stream()
                .flatMap(group -> group.block().templates().stream())
                .filter(TemplateBlock::tellsItsTask)
                .map(TemplateBlock::longestDelay)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
        Duration toTell = Collections.min(List.of(splay, LONGEST_SPLAY)).plus(TO_RENDER);
        context.faults.withFault(
                new ProcessFault(client.name(), Service.NOMAD, ProcessFault.Action.RESTART),
                () -> context.waits.hold("the agent has had time to render the templates again", toTell));
    }
}
