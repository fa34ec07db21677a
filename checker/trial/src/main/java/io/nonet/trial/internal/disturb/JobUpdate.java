package io.nonet.trial.internal.disturb;

import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.Deployment;
import io.nonet.client.nomad.JobSpec;
import io.nonet.jobs.internal.health.JobVersion;
import io.nonet.jobs.internal.running.JobTimes;
import io.nonet.scenarios.workload.AllocationHealth;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.trial.internal.jobs.StartBlockerWatch;
import io.nonet.trial.internal.jobs.TrialJob;
import io.nonet.trial.internal.jobs.Waits;
import io.nonet.trial.internal.round.JobObservation.UnfinishedUpdate;
import io.nonet.trial.internal.round.Phrases;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

/** Submits one version of a job during a disturbance, and waits for its rollout. */
final class JobUpdate {
    private static final String MARK = "nonet-try";

    final long version;

    private final RoundContext context;
    private final TrialJob job;
    private final JobVersion followed;
    private boolean wasPromotedByHand;

    /** Follows the version that Nomad has now. */
    JobUpdate(RoundContext context, TrialJob job) {
        this.context = context;
        this.job = job;
        this.followed = JobVersion.current(context.cluster, job.spec());
        this.version = followed.number();
    }

    /** @param what such as {@code a new version} */
    static JobUpdate submit(RoundContext context, TrialJob job, JobSpec spec, String what) {
        context.story.step("submit " + what + " of job " + job.id(), () -> RunningJob.run(context.cluster, spec));
        return new JobUpdate(context, job);
    }

    /** Submits a version that differs only in its {@code meta}. */
    static JobUpdate ofMeta(RoundContext context, TrialJob job) {
        job.groups.forEach(context.victims::hits);
        String moment = Long.toString(context.cluster.timeline().nanos());
        return submit(context, job, job.spec().withMeta(MARK, moment), "a new version");
    }

    /** The job as Nomad has it, with all defaults. */
    static JobSpec registered(TrialJob job) {
        return job.running.nomad().jobs().spec(job.id()).orElseThrow();
    }

    /** The job as it was last submitted, with the {@code meta} of an earlier round. */
    static JobSpec asItRuns(TrialJob job) {
        String mark = registered(job).json().path("Meta").path(MARK).asText();
        return mark.isEmpty() ? job.spec() : job.spec().withMeta(MARK, mark);
    }

    /** @param mayBeGivenUp whether its first instances could not start, so that Nomad is right to end it */
    void await(boolean mayBeGivenUp) {
        context.notes.tookEffect("version " + version + " of job " + job.id() + " replaced the one before");
        awaitEnd()
                .ifPresent(
                        why -> context.notes.waitedInVain(job, new UnfinishedUpdate(why, mayBeGivenUp && hasFailed())));
    }

    /** Waits until Nomad has rolled it out. Returns why it has not. */
    Optional<String> awaitEnd() {
        return awaitEnd(limitOfOne(), Optional::empty);
    }

    /**
     * Works like the overload above, but with another limit for each instance.
     *
     * @param hopeless is asked at each look; words end the wait
     */
    Optional<String> awaitEnd(Duration each, Waits.Condition hopeless) {
        Duration limit = each.multipliedBy(turns());
        AtomicReference<String> failure = new AtomicReference<>();
        return context.waits
                .until("version " + version + " of job " + job.id() + " is rolled out", limit, () -> {
                    Optional<String> found = failure().or(hopeless::missing);
                    found.ifPresent(failure::set);
                    return found.isPresent() ? Optional.empty() : missing();
                })
                .map(missing -> "The update has not ended after " + limit.toSeconds() + " s: " + missing)
                .or(() -> Optional.ofNullable(failure.get()));
    }

    /** How long one instance may take. */
    Duration limitOfOne() {
        JobTimes times = new JobTimes(job.spec());
        return context.limits.extend(Waits.RECOVERY
                .plus(context.jobs.killTimeout())
                .plus(times.minHealthyTime())
                .plus(job.model.update().stagger().orElse(Duration.ZERO)));
    }

    /** One for each instance, and one for the canaries, which come before all others. */
    int turns() {
        boolean hasCanaries = job.groups.stream()
                .anyMatch(group -> group.block().update().canary().orElse(0) > 0);
        return job.count() + (hasCanaries ? 1 : 0);
    }

    Optional<Deployment> deployment() {
        return followed.deployment();
    }

    boolean hasFailed() {
        return deployment().filter(found -> found.status().equals("failed")).isPresent();
    }

    boolean runs(Allocation allocation) {
        return followed.has(allocation);
    }

    boolean wasPromotedByHand() {
        return wasPromotedByHand;
    }

    /** Why the update will never end; empty while it may. */
    private Optional<String> failure() {
        return deployment()
                .filter(found -> Set.of("failed", "cancelled").contains(found.status()))
                .map(found -> "Nomad gave up on the new version: " + found.statusDescription())
                .or(this::lackOfRoom);
    }

    /** Words once an instance of this version has failed, or will not get healthy. */
    Optional<String> whyNeverHealthy(StartBlockerWatch blockerWatch) {
        List<AllocationHealth> health = job.running.health();
        return blockerWatch
                .whyHopeless(health)
                .or(() -> health.stream()
                        .map(AllocationHealth::allocation)
                        .filter(one -> runs(one) && one.desiredStatus().equals("run") && one.isEnded())
                        .map(one -> Phrases.name(one) + " has failed")
                        .findFirst());
    }

    /** Words if all instances are at rest, and Nomad cannot place the next one. */
    Optional<String> lackOfRoom() {
        List<Allocation> all = job.running.allocations();
        return job.unplaced().entrySet().stream()
                .filter(any -> all.stream().allMatch(one -> one.isEnded() || one.isMeantToRunAndDoes()))
                .map(unplaced -> "The update is stuck: Nomad cannot place the new version of " + unplaced.getKey()
                        + ": " + unplaced.getValue())
                .findFirst();
    }

    /** Promotes canaries that are healthy and wait for it, as an operator would. */
    void promoteIfDue(Deployment deployment) {
        if (JobVersion.awaitsPromotion(deployment)) {
            job.running.nomad().deployments().promote(deployment.id());
            wasPromotedByHand = true;
        }
    }

    /** What is left to do. */
    private Optional<String> missing() {
        Optional<Deployment> deployment = deployment();
        deployment.ifPresent(this::promoteIfDue);
        long updated = job.running.running().stream().filter(this::runs).count();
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
