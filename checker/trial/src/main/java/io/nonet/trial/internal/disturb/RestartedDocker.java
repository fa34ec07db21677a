package io.nonet.trial.internal.disturb;

import io.nonet.chaos.ProcessFault;
import io.nonet.cluster.Service;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import java.util.List;
import java.util.Optional;

/** A disturbance that restarts a client's Docker engine. */
final class RestartedDocker implements DisturbanceAction {
    @Override
    public Impact impact() {
        return Impact.of(Kind.CRASH, DisturbanceEffect.HITS_CLIENT, DisturbanceEffect.ENDS_TASKS);
    }

    @Override
    public Optional<String> whyPointless(Topology topology, List<Group> groups) {
        return DisturbanceAction.unlessAny(
                groups, group -> group.block().uses("docker"), "no task uses the driver docker");
    }

    @Override
    public void run(RoundContext context) {
        NodeSpec client = context.victims.pickClient(group -> group.block().uses("docker"));
        context.faults.withFault(
                new ProcessFault(client.name(), Service.DOCKERD, ProcessFault.Action.RESTART), () -> {});
    }
}
