package io.nonet.trial.internal.disturb;

import io.nonet.chaos.ProcessFault;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import java.util.List;
import java.util.Optional;

/** A disturbance that kills the leader of Consul or Nomad, and keeps it down until another is elected. */
record LostLeader(Agent agent) implements AgentLoss {
    @Override
    public Impact impact() {
        return Impact.of(Kind.INDIRECT);
    }

    @Override
    public Optional<String> whyPointless(Topology topology, List<Group> groups) {
        return agent == Agent.CONSUL ? DisturbanceAction.unlessConsulIsUsed(groups) : Optional.empty();
    }

    @Override
    public boolean suitsBatchJobs() {
        return true;
    }

    @Override
    public Victim pick(RoundContext context) {
        AgentSystem system = LeaderFaults.system(context, agent);
        NodeSpec leader = LeaderFaults.leader(context, system);
        return new Victim(
                new ProcessFault(leader.name(), system.service(), ProcessFault.Action.KILL),
                LeaderFaults.election(context, system, leader));
    }
}
