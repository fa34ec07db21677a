package io.nonet.trial.internal.disturb;

import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.jobs.InconclusiveException;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Trait;
import java.util.List;
import java.util.Optional;

/** Cuts the power of all clients in a datacenter until the jobs run elsewhere. The servers stay. */
final class LostDatacenter implements Disturber {
    @Override
    public Impact impact() {
        return Impact.of(Kind.CRASH, Trait.HITS_DATACENTER);
    }

    @Override
    public Optional<String> whyPointless(Topology topology, List<Group> groups) {
        long datacenters = topology.nomadClients().stream()
                .map(topology::datacenter)
                .distinct()
                .count();
        return Optional.of("all clients are in one datacenter").filter(any -> datacenters < 2);
    }

    @Override
    public void run(Stage stage) {
        Topology topology = stage.cluster.topology();
        String datacenter = topology.datacenter(stage.victims.pickClient(any -> true));
        List<NodeSpec> clients = topology.nodesIn(datacenter).stream()
                .filter(node -> node.is(Role.NOMAD_CLIENT))
                .toList();
        if (clients.stream().anyMatch(client -> client.roles().size() > 1)) {
            throw new InconclusiveException("Clients of datacenter " + datacenter
                    + " are servers, too, which must stay. Try this with --layout nine.");
        }
        clients.forEach(stage.victims::disturbs);
        Away away = new Away("datacenter " + datacenter, clients);
        ClientFaults.awaitHeartbeats(stage, away);
        stage.faults.withFaults(
                clients.stream().map(stage.faults::powerCut).toList(),
                "the clients of " + away.name() + " lost their power",
                () -> {
                    ClientFaults.awaitReplaced(stage, away);
                    stage.comeback.awaitRequestsWithout(away);
                    stage.faults.hold();
                });
    }
}
