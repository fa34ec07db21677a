package io.nonet.trial.internal.disturb;

import io.nonet.topology.Topology;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import java.util.List;
import java.util.Optional;

/** A disturbance that seals Vault while a client is drained. */
final class SealedVaultDrain implements DisturbanceAction {
    @Override
    public Impact impact() {
        return Impact.of(
                Kind.GRACEFUL,
                DisturbanceEffect.DRAINS,
                DisturbanceEffect.HITS_CLIENT,
                DisturbanceEffect.TAKES_CLIENT_AWAY);
    }

    @Override
    public Optional<String> whyPointless(Topology topology, List<Group> groups) {
        return DisturbanceAction.unlessAny(
                groups, SealedVaultDrain::needsANewToken, "no task that a drain would move uses Vault");
    }

    @Override
    public void run(RoundContext context) {
        new ClientDrain(context, SealedVaultDrain::needsANewToken).drain(begin -> SealedVault.during(context, begin));
    }

    private static boolean needsANewToken(Group group) {
        return group.usesVault() && !group.isSystem();
    }
}
