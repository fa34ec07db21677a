package io.nonet.trial.internal.disturb;

import io.nonet.topology.Topology;
import io.nonet.trial.internal.jobs.TrialJob;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A disturbance that seals Vault while Nomad rolls out a new version of the jobs that use it. */
final class SealedVaultUpdate implements DisturbanceAction {
    @Override
    public Impact impact() {
        return Impact.of(Kind.GRACEFUL, DisturbanceEffect.UPDATES);
    }

    @Override
    public Optional<String> whyPointless(Topology topology, List<Group> groups) {
        return DisturbanceAction.unlessAny(groups, Group::usesVault, "no task uses Vault");
    }

    @Override
    public void run(RoundContext context) {
        List<TrialJob> jobs = context.victims.aimAt(Group::usesVault).stream()
                .map(context.jobs::of)
                .distinct()
                .toList();
        List<JobUpdate> updates = new ArrayList<>();
        SealedVault.during(context, () -> jobs.forEach(job -> updates.add(JobUpdate.ofMeta(context, job))));
        updates.forEach(update -> update.await(true));
    }
}
