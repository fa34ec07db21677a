package io.nonet.trial.internal.disturb;

import io.nonet.client.nomad.Deployment;
import io.nonet.scenarios.workload.JobTimes;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.trial.internal.jobs.TrialJob;
import io.nonet.trial.internal.jobs.Waits;
import io.nonet.trial.internal.round.Findings;
import java.time.Duration;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Submits a new version of a job that differs only in its {@code meta}, and waits until Nomad has rolled it out. */
final class JobUpdate {
    private final Stage stage;
    private final TrialJob job;
    private final long version;

    /** Submits the new version. */
    JobUpdate(Stage stage, TrialJob job) {
        this.stage = stage;
        this.job = job;
        String moment = Long.toString(stage.cluster.timeline().nanos());
        stage.story.step(
                "submit a new version of job " + job.id(),
                () -> job.running.change(spec -> spec.withMeta("nonet-try", moment)));
        this.version = job.running.nomad().jobs().read(job.id()).orElseThrow().version();
        job.groups.forEach(stage.victims::hits);
    }

    /** @param mayBeGivenUp whether its first instances could not start, so that Nomad is right to end it */
    void await(boolean mayBeGivenUp) {
        stage.notes.tookEffect("version " + version + " of job " + job.id() + " replaced the one before");
        Duration each = Waits.RECOVERY
                .plus(new JobTimes(job.spec()).minHealthyTime())
                .plus(job.model.update().stagger().orElse(Duration.ZERO));
        Duration limit = stage.limits.extend(each).multipliedBy(job.count());
        stage.waits
                .until(
                        "version " + version + " of job " + job.id() + " is rolled out",
                        limit,
                        () -> failure().isPresent() ? Optional.empty() : missing())
                .map(missing -> "The update has not ended after " + limit.toSeconds() + " s: " + missing)
                .or(this::failure)
                .ifPresent(words -> stage.notes.found(
                        job,
                        mayBeGivenUp
                                        && deployment()
                                                .filter(found -> found.status().equals("failed"))
                                                .isPresent()
                                ? Findings.note("failed-update", words + ". Submit it again once Vault is unsealed.")
                                : Findings.failure("stuck-update", words)));
    }

    private Optional<Deployment> deployment() {
        return job.running.nomad().jobs().history(job.id()).deployments().stream()
                .filter(found -> found.jobVersion() == version)
                .max(Comparator.comparingLong(Deployment::createIndex));
    }

    /** Why the update will never end; empty while it may. */
    private Optional<String> failure() {
        boolean isAtRest = job.running.allocations().stream()
                .allMatch(allocation -> allocation.isEnded() || RunningJob.isMeantToRunAndDoes(allocation));
        return deployment()
                .filter(found -> Set.of("failed", "cancelled").contains(found.status()))
                .map(found -> "Nomad gave up on the new version: " + found.statusDescription())
                .or(() -> job.unplaced().entrySet().stream()
                        .filter(any -> isAtRest)
                        .map(unplaced -> "The update is stuck: Nomad cannot place the new version of "
                                + unplaced.getKey() + ": " + unplaced.getValue())
                        .findFirst());
    }

    /** What is left to do. Promotes canaries that wait for it, as an operator would. */
    private Optional<String> missing() {
        Optional<Deployment> deployment = deployment();
        deployment
                .filter(found -> found.statusDescription().contains("requires manual promotion"))
                .filter(found -> found.groups().values().stream()
                        .allMatch(group -> group.promoted() || group.healthy() >= group.desiredCanaries()))
                .ifPresent(found -> job.running.nomad().deployments().promote(found.id()));
        long updated = job.running.running().stream()
                .filter(allocation -> Objects.equals(allocation.jobVersion(), version))
                .count();
        boolean isDone = updated == job.count()
                && (job.deploymentMayHang()
                        || deployment
                                .map(Deployment::status)
                                .orElse("successful")
                                .equals("successful"));
        return isDone
                ? Optional.empty()
                : Optional.of(updated + " of " + job.count() + " instances run it"
                        + deployment
                                .map(found -> "; " + found.statusDescription())
                                .orElse(""));
    }
}
