package io.nonet.trial.internal.disturb;

import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.jobs.InconclusiveException;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import java.util.List;
import java.util.Optional;

/** A disturbance that cuts the power of all clients in a datacenter until the jobs run elsewhere. The servers stay. */
final class LostDatacenter implements DisturbanceAction {
    @Override
    public Impact impact() {
        return Impact.of(Kind.CRASH, DisturbanceEffect.HITS_DATACENTER);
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
    public void run(RoundContext context) {
        Topology topology = context.cluster.topology();
        String datacenter = topology.datacenter(context.victims.pickClient(any -> true));
        List<NodeSpec> clients = topology.nodesIn(datacenter).stream()
                .filter(node -> node.is(Role.NOMAD_CLIENT))
                .toList();
        if (clients.stream().anyMatch(client -> client.roles().size() > 1)) {
            throw new InconclusiveException("Clients of datacenter " + datacenter
                    + " are servers, too, which must stay. Try this with --layout nine.");
        }
        clients.forEach(context.victims::disturbs);
        AbsentClients away = new AbsentClients("datacenter " + datacenter, clients);
        ClientFaults.awaitHeartbeats(context, away);
        context.faults.withFaults(
                clients.stream().map(context.faults::powerCut).toList(),
                "the clients of " + away.name() + " lost their power",
                () -> {
                    ClientFaults.awaitReplaced(context, away);
                    context.recovery.awaitRequestsWithout(away);
                    context.faults.hold();
                });
    }
}
