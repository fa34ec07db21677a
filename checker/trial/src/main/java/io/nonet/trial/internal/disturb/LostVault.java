package io.nonet.trial.internal.disturb;

import io.nonet.chaos.ProcessFault;
import io.nonet.cluster.Service;
import io.nonet.jobs.internal.model.TemplateBlock;
import io.nonet.jobs.internal.vault.Engines;
import io.nonet.topology.Topology;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Members;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A disturbance that kills Vault for longer than templates try to read their secrets again. */
final class LostVault implements DisturbanceAction {
    /** A lease, and 13 attempts, in each of which Vault's client library tries three times within 4.5 s; and a margin. */
    private static final Duration FOR_VAULT = Duration.ofSeconds(80);

    @Override
    public Impact impact() {
        return Impact.of(Kind.INDIRECT, DisturbanceEffect.ENDS_TASKS);
    }

    @Override
    public Optional<String> whyPointless(Topology topology, List<Group> groups) {
        return DisturbanceAction.unlessAny(groups, Group::usesVault, "no task uses Vault");
    }

    @Override
    public boolean needsShortTimers() {
        return true;
    }

    @Override
    public boolean hasControl() {
        return false;
    }

    @Override
    public Optional<SelectionReason> selectionReason(Group group, Members all) {
        return SelectionReason.ofTemplate(
                        group, TemplateBlock::readsVault, "ends its task if Vault is away for minutes")
                .map(SelectionReason::toOffer);
    }

    @Override
    public void run(RoundContext context) {
        Engines engines = new Engines(context.cluster.vault().client().mounts());
        List<Group> groups = context.victims.aimAt(Group::usesVault);
        List<LiveTemplate> templates = LiveTemplate.in(context, groups).stream()
                .filter(one -> !one.secrets(engines).isEmpty())
                .toList();
        context.faults.withFaults(
                List.of(new ProcessFault(
                        context.cluster.machines().ofVault().node().name(), Service.VAULT, ProcessFault.Action.KILL)),
                "Vault was killed",
                () -> {
                    LongOutage.await(context, templates, "Vault", FOR_VAULT, ShortTimers.OF_VAULT);
                    groups.stream()
                            .map(context.jobs::of)
                            .filter(job -> templates.stream()
                                    .noneMatch(
                                            one -> one.job().equals(job) && ShortTimers.failedReads(one.client()) > 0))
                            .forEach(
                                    job -> context.notes.notShown(
                                            job,
                                            "no template of a running task asked for a key-value secret at a fixed path, and other leases and tokens last longer"));
                });
    }
}
