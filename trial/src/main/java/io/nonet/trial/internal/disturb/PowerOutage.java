package io.nonet.trial.internal.disturb;

import io.nonet.chaos.Fault;
import io.nonet.chaos.MachineFault;
import io.nonet.topology.NodeSpec;
import io.nonet.trial.internal.observe.Task;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Trait;
import java.util.List;

/** Cuts the power of all machines, and starts them again. */
final class PowerOutage implements Disturber {
    @Override
    public Impact impact() {
        return Impact.of(Kind.OUTAGE, Trait.ENDS_TASKS, Trait.CUTS_ALL_POWER);
    }

    @Override
    public boolean needsAllServers() {
        return true;
    }

    @Override
    public void run(Stage stage) {
        List<NodeSpec> nodes = stage.cluster.topology().nodes();
        List<Task> before = PowerLoss.tasksOn(stage, nodes);
        nodes.forEach(stage.victims::disturbs);
        stage.faults.withFaults(
                nodes.stream().<Fault>map(node -> new MachineFault(node.name())).toList(),
                "all " + nodes.size() + " machines lost their power",
                stage.faults::hold);
        stage.faults.restartRelay();
        PowerLoss.awaitNews(stage, before);
    }
}
