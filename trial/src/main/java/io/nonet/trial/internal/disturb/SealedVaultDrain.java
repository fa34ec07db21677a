package io.nonet.trial.internal.disturb;

import io.nonet.topology.Topology;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Trait;
import java.util.List;
import java.util.Optional;

/** Seals Vault while a client is drained. */
final class SealedVaultDrain implements Disturber {
    @Override
    public Impact impact() {
        return Impact.of(Kind.GRACEFUL, Trait.DRAINS, Trait.HITS_CLIENT, Trait.TAKES_CLIENT_AWAY);
    }

    @Override
    public Optional<String> whyPointless(Topology topology, List<Group> groups) {
        return Disturber.unlessAny(
                groups, SealedVaultDrain::needsANewToken, "no task that a drain would move uses Vault");
    }

    @Override
    public void run(Stage stage) {
        new ClientDrain(stage, SealedVaultDrain::needsANewToken).drain(begin -> SealedVault.during(stage, begin));
    }

    private static boolean needsANewToken(Group group) {
        return group.usesVault() && !group.isSystem();
    }
}
