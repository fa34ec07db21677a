package io.nonet.scenarios.trial;

import static io.nonet.scenarios.workload.internal.JobParts.text;

import io.nonet.chaos.SealFault;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.TaskState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Seals Vault while Nomad starts new instances, until these have asked for their tokens in vain. */
final class SealedVault {
    /** Longer than the outage that a result accepts unasked, and long enough for Nomad to stop further instances if it would. */
    private static final Duration AFTER_THE_FIRST = Duration.ofSeconds(10);

    private SealedVault() {}

    static void update(Stage stage) {
        List<Job> jobs = stage.aimAt(Group::usesVault).stream()
                .map(stage.jobs::of)
                .distinct()
                .toList();
        List<RollingUpdate> updates = new ArrayList<>();
        whileSealed(stage, () -> jobs.forEach(job -> updates.add(new RollingUpdate(stage, job))));
        updates.forEach(update -> update.await(true));
    }

    static void drain(Stage stage) {
        new DrainedClient(stage, group -> group.usesVault() && !group.isSystem)
                .drain(begin -> whileSealed(stage, begin));
    }

    private static void whileSealed(Stage stage, Runnable action) {
        Set<String> old = stage.jobs.all.stream()
                .flatMap(job -> job.running.allocations().stream())
                .map(Allocation::id)
                .collect(Collectors.toSet());
        stage.during(new SealFault(stage.cluster.vault().machine().node().name()), () -> {
            action.run();
            List<Job> hit = stage.jobs.groups().stream()
                    .filter(group -> group.usesVault() && !stage.spared(group))
                    .map(stage.jobs::of)
                    .distinct()
                    .toList();
            stage.waits.until("new instances need their tokens", Waits.RECOVERY, Waits.that(() -> hit.stream()
                    .allMatch(job -> withoutToken(job, old).isPresent()
                            || !job.unplaced().isEmpty())));
            stage.waits.hold("Vault was sealed for " + AFTER_THE_FIRST.toSeconds() + " s more", AFTER_THE_FIRST);
            for (Job job : hit) {
                Optional<Allocation> waiting = withoutToken(job, old);
                stage.found(
                        job,
                        waiting.map(
                                        one -> Findings.note(
                                                "no-token",
                                                "New instances cannot start while Vault is sealed. What was down meanwhile stays so until it is unsealed; --hold seals it for longer."))
                                .orElseGet(() -> Findings.note(
                                        Findings.NOT_SHOWN,
                                        "The seal was not shown to matter: no new instance of job " + job.id()
                                                + " needed a token meanwhile.")));
                waiting.ifPresent(one -> stage.tookEffect(Job.name(one) + " got no token"));
            }
        });
    }

    /** A new allocation with a task that has got as far as its token, and has not started. */
    private static Optional<Allocation> withoutToken(Job job, Set<String> old) {
        return job.running.allocations().stream()
                .filter(one -> !old.contains(one.id()))
                .filter(one -> job.groups.stream()
                        .filter(group -> group.has(one))
                        .flatMap(Group::tasks)
                        .filter(task -> task.hasNonNull("Vault"))
                        .flatMap(task -> Stream.ofNullable(one.taskStates().get(text(task, "Name"))))
                        .map(state -> state.events().stream()
                                .map(TaskState.Event::type)
                                .toList())
                        .anyMatch(events -> events.contains("Task Setup") && !events.contains("Started")))
                .findFirst();
    }
}
