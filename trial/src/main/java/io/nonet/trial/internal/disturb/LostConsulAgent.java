package io.nonet.trial.internal.disturb;

import io.nonet.chaos.ProcessFault;
import io.nonet.cluster.Service;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.jobs.Waits;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Trait;
import java.util.List;
import java.util.Optional;

/** Kills a client's Consul agent until Consul has noticed it. */
final class LostConsulAgent implements AgentLoss {
    @Override
    public Impact impact() {
        return Impact.of(Kind.INDIRECT, Trait.HITS_CLIENT);
    }

    @Override
    public Optional<String> whyPointless(Topology topology, List<Group> groups) {
        return Disturber.unlessConsulIsUsed(groups);
    }

    @Override
    public boolean suitsBatchJobs() {
        return true;
    }

    @Override
    public Victim pick(Stage stage) {
        String client = stage.victims.pickClient(any -> true).name();
        return new Victim(
                new ProcessFault(client, Service.CONSUL, ProcessFault.Action.KILL),
                () -> stage.waits.forCluster(
                        "Consul reports " + client + " as failed",
                        stage.jobs.timers.recovery(),
                        Waits.that(() -> stage.cluster.topology().consulServers().stream()
                                .filter(server -> !server.name().equals(client))
                                .flatMap(server -> stage.cluster.consul(server).agent().members().stream())
                                .noneMatch(member -> member.name().equals(client) && member.isAlive()))));
    }
}
