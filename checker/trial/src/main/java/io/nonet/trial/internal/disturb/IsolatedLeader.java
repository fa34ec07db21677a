package io.nonet.trial.internal.disturb;

import io.nonet.chaos.NetworkFault;
import io.nonet.chaos.link.Partition;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import java.util.List;
import java.util.Optional;

/** A disturbance that cuts the leader of Consul or Nomad off from all other nodes until another is elected. */
record IsolatedLeader(Agent agent) implements DisturbanceAction {
    @Override
    public Impact impact() {
        return Impact.of(Kind.INDIRECT);
    }

    @Override
    public boolean needsAllServers() {
        return true;
    }

    @Override
    public Optional<String> whyPointless(Topology topology, List<Group> groups) {
        return agent == Agent.CONSUL ? DisturbanceAction.unlessConsulIsUsed(groups) : Optional.empty();
    }

    @Override
    public void run(RoundContext context) {
        AgentSystem system = LeaderFaults.system(context, agent);
        NodeSpec leader = LeaderFaults.leader(context, system);
        context.faults.withClusterFault(
                NetworkFault.drop(Partition.isolate(context.cluster.topology(), leader.name())),
                LeaderFaults.election(context, system, leader));
    }
}
