package io.nonet.trial.internal.disturb;

import io.nonet.chaos.NetworkFault;
import io.nonet.chaos.link.Partition;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Members;
import java.util.List;
import java.util.Optional;

/** A disturbance that cuts all clients off from Nomad's servers until their heartbeats have expired, as when the link to a site fails. */
final class DisconnectedClients implements DisturbanceAction {
    @Override
    public Impact impact() {
        return Impact.of(Kind.GRACEFUL, DisturbanceEffect.DISCONNECTS_CLIENTS);
    }

    /** Consul's servers must be other machines, or callers would no longer find the services. */
    @Override
    public boolean needsAllServers() {
        return true;
    }

    @Override
    public boolean hasControl() {
        return false;
    }

    @Override
    public Optional<SelectionReason> selectionReason(Group group, Members all) {
        if (group.isBatch()
                || group.isSystem()
                || group.count() < 2
                || group.services().isEmpty()
                || group.plansForDisconnects()) {
            return Optional.empty();
        }
        return Optional.of(
                SelectionReason.toOffer("Nomad stops all instances of " + group + " when their clients reconnect"));
    }

    @Override
    public void run(RoundContext context) {
        Topology topology = context.cluster.topology();
        AbsentClients away = new AbsentClients("all clients", topology.nomadClients());
        topology.nodes().forEach(context.victims::disturbs);
        ClientFaults.awaitHeartbeats(context, away);
        Partition links = Partition.split(List.of(names(away.clients()), names(topology.nomadServers())));
        context.faults.withFault(NetworkFault.drop(links), () -> ClientFaults.awaitGivenUp(context, away));
    }

    private static List<String> names(List<NodeSpec> nodes) {
        return nodes.stream().map(NodeSpec::name).toList();
    }
}
