package io.nonet.trial.internal.disturb;

import io.nonet.chaos.ProcessFault;
import io.nonet.cluster.Service;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.jobs.Waits;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import java.util.List;
import java.util.Optional;

/** A disturbance that kills a client's Consul agent until Consul has noticed it. */
final class LostConsulAgent implements AgentLoss {
    @Override
    public Impact impact() {
        return Impact.of(Kind.INDIRECT, DisturbanceEffect.HITS_CLIENT);
    }

    @Override
    public Optional<String> whyPointless(Topology topology, List<Group> groups) {
        return DisturbanceAction.unlessConsulIsUsed(groups);
    }

    @Override
    public boolean suitsBatchJobs() {
        return true;
    }

    @Override
    public Victim pick(RoundContext context) {
        String client = context.victims.pickClient(any -> true).name();
        return new Victim(
                new ProcessFault(client, Service.CONSUL, ProcessFault.Action.KILL),
                () -> context.waits.forCluster(
                        "Consul reports " + client + " as failed",
                        context.jobs.timers.recovery(),
                        Waits.that(() -> context.cluster.topology().consulServers().stream()
                                .filter(server -> !server.name().equals(client))
                                .flatMap(server -> context.cluster.consul(server).agent().members().stream())
                                .noneMatch(member -> member.name().equals(client) && member.isAlive()))));
    }
}
