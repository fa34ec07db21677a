package io.nonet.trial.internal.disturb;

import io.nonet.chaos.DiskFault;
import io.nonet.cluster.Service;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import java.util.List;
import java.util.Optional;

/** A disturbance that fills the disk under the database of Consul's leader. */
final class FullDisk implements DisturbanceAction {
    @Override
    public Impact impact() {
        return Impact.of(Kind.INDIRECT);
    }

    @Override
    public Optional<String> whyPointless(Topology topology, List<Group> groups) {
        return DisturbanceAction.unlessConsulIsUsed(groups);
    }

    @Override
    public void run(RoundContext context) {
        NodeSpec leader = LeaderFaults.leader(context, context.cluster.systems().consul());
        context.faults.withClusterFault(new DiskFault(leader.name(), Service.CONSUL, DiskFault.Failure.FULL), () -> {});
    }
}
