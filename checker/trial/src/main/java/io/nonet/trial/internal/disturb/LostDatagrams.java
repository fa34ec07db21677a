package io.nonet.trial.internal.disturb;

import io.nonet.chaos.NetworkFault;
import io.nonet.chaos.link.Effect;
import io.nonet.chaos.link.Partition;
import io.nonet.chaos.link.Scope;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import java.util.List;
import java.util.Optional;

/** A disturbance that drops some of the UDP datagrams between a client and all other nodes. */
final class LostDatagrams implements DisturbanceAction {
    private static final int LOSS_PERCENT = 30;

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
        return DisturbanceAction.unlessConsulIsUsed(groups);
    }

    @Override
    public void run(RoundContext context) {
        Partition links = ClientFaults.links(context, context.victims.pickClient(any -> true));
        Scope datagrams = new Scope(Scope.Protocols.UDP, Scope.Services.ALL);
        context.faults.withClusterFault(NetworkFault.of(links, datagrams, new Effect.Loss(LOSS_PERCENT)), () -> {});
    }
}
