package io.nonet.trial.internal.disturb;

import io.nonet.chaos.Fault;
import io.nonet.chaos.MachineFault;
import io.nonet.jobs.internal.steps.Task;
import io.nonet.topology.NodeSpec;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import java.util.List;

/** A disturbance that cuts the power of all machines, and starts them again. */
final class PowerOutage implements DisturbanceAction {
    @Override
    public Impact impact() {
        return Impact.of(Kind.OUTAGE, DisturbanceEffect.ENDS_TASKS, DisturbanceEffect.CUTS_ALL_POWER);
    }

    @Override
    public boolean needsAllServers() {
        return true;
    }

    @Override
    public void run(RoundContext context) {
        List<NodeSpec> nodes = context.cluster.topology().nodes();
        List<Task> before = PowerLoss.tasksOn(context, nodes);
        nodes.forEach(context.victims::disturbs);
        context.faults.withFaults(
                nodes.stream().<Fault>map(node -> new MachineFault(node.name())).toList(),
                "all " + nodes.size() + " machines lost their power",
                context.faults::hold);
        context.faults.restartRelay();
        PowerLoss.awaitNews(context, before);
    }
}
