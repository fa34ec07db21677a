package io.nonet.trial.internal.disturb;

import io.nonet.topology.Topology;
import io.nonet.trial.internal.jobs.TrialJob;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Trait;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Seals Vault while Nomad rolls out a new version of the jobs that use it. */
final class SealedVaultUpdate implements Disturber {
    @Override
    public Impact impact() {
        return Impact.of(Kind.GRACEFUL, Trait.UPDATES);
    }

    @Override
    public Optional<String> whyPointless(Topology topology, List<Group> groups) {
        return Disturber.unlessAny(groups, Group::usesVault, "no task uses Vault");
    }

    @Override
    public void run(Stage stage) {
        List<TrialJob> jobs = stage.victims.aimAt(Group::usesVault).stream()
                .map(stage.jobs::of)
                .distinct()
                .toList();
        List<JobUpdate> updates = new ArrayList<>();
        SealedVault.during(stage, () -> jobs.forEach(job -> updates.add(JobUpdate.ofMeta(stage, job))));
        updates.forEach(update -> update.await(true));
    }
}
