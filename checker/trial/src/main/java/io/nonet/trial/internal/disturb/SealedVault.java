package io.nonet.trial.internal.disturb;

import io.nonet.chaos.SealFault;
import io.nonet.client.nomad.Allocation;
import io.nonet.jobs.internal.model.EventType;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.trial.internal.jobs.TrialJob;
import io.nonet.trial.internal.jobs.Waits;
import io.nonet.trial.internal.round.JobObservation.Sealed;
import io.nonet.trial.internal.round.Phrases;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Seals Vault while Nomad starts new allocations, and keeps it sealed until these have failed to get their tokens. */
final class SealedVault {
    /** Longer than the outage that a result accepts unasked, and long enough for Nomad to stop further instances if it would. */
    private static final Duration AFTER_THE_FIRST = Duration.ofSeconds(10);

    private SealedVault() {}

    /** @param action makes Nomad start new instances */
    static void during(RoundContext context, Runnable action) {
        Set<String> old = context.jobs.all.stream()
                .flatMap(job -> job.running.allocations().stream())
                .map(Allocation::id)
                .collect(Collectors.toSet());
        context.faults.during(
                new SealFault(context.cluster.machines().ofVault().node().name()), () -> {
                    action.run();
                    List<TrialJob> hit = context.jobs.groups().stream()
                            .filter(group -> group.usesVault() && !context.victims.spared(group))
                            .map(context.jobs::of)
                            .distinct()
                            .toList();
                    context.waits.until(
                            "new instances need their tokens",
                            Waits.RECOVERY,
                            Waits.that(() -> hit.stream()
                                    .allMatch(job -> withoutToken(job, old).isPresent()
                                            || !job.unplaced().isEmpty())));
                    context.waits.hold(
                            "Vault was sealed for " + AFTER_THE_FIRST.toSeconds() + " s more", AFTER_THE_FIRST);
                    for (TrialJob job : hit) {
                        Optional<Allocation> waiting = withoutToken(job, old);
                        context.notes.saw(
                                job, new Sealed(waiting.isPresent(), wereKilled(job.running.allocations(), old)));
                        waiting.ifPresent(one -> context.notes.tookEffect(Phrases.name(one) + " got no token"));
                    }
                });
    }

    /** Whether Nomad has killed new instances: see {@link io.nonet.topology.versions.internal.VersionFacts#FAILED_LOGIN_KILLS}. */
    static boolean wereKilled(List<Allocation> allocations, Set<String> old) {
        return allocations.stream()
                .filter(one -> !old.contains(one.id()))
                .flatMap(one -> one.taskStates().values().stream())
                .flatMap(state -> state.events().stream())
                .anyMatch(EventType.NO_VAULT_TOKEN::matches);
    }

    /** A new allocation with a task that has got as far as its token, and has not started. */
    private static Optional<Allocation> withoutToken(TrialJob job, Set<String> old) {
        return job.running.allocations().stream()
                .filter(one -> !old.contains(one.id()))
                .filter(one -> job.groups.stream()
                        .filter(group -> group.has(one))
                        .flatMap(group -> group.block().tasks().stream())
                        .filter(TaskBlock::usesVault)
                        .flatMap(task -> Stream.ofNullable(one.taskStates().get(task.name())))
                        .anyMatch(state -> EventType.TASK_SETUP.isIn(state) && !EventType.STARTED.isIn(state)))
                .findFirst();
    }
}
