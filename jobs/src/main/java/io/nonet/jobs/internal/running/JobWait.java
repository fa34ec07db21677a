package io.nonet.jobs.internal.running;

import static java.util.Objects.requireNonNull;

import io.nonet.client.ClientException;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.Deployment;
import io.nonet.cluster.MachineException;
import io.nonet.jobs.internal.health.ClientView;
import io.nonet.jobs.internal.health.JobVersion;
import io.nonet.jobs.internal.health.PoststartTasks;
import io.nonet.jobs.internal.health.StartBlocker;
import io.nonet.jobs.internal.health.StartBlocker.Limit;
import io.nonet.jobs.internal.model.EventType;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.running.StartWatch.StoppedTask;
import io.nonet.observe.Timeline;
import io.nonet.scenarios.workload.Polling;
import io.nonet.scenarios.workload.TaskEndedException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * One wait for a job to reach a state, such as being healthy. Each poll checks the {@link JobVersion} that Nomad has then, and the wait
 * fails early once it can no longer succeed.
 */
public final class JobWait {
    /** {@code DefaultServiceJobReschedulePolicy} in {@code nomad/structs/structs.go} of Nomad 1.6.3. */
    private static final Duration USUAL_RESCHEDULE_DELAY = Duration.ofSeconds(30);

    /** A task that starts at every other attempt fails so often once in a thousand times. */
    private static final int MOST_QUICK_ATTEMPTS = 10;

    private final SubmittedJob job;
    private final Consumer<String> warnings;
    private final StartWatch watch;
    private final Limit limitBy;
    /** When it first saw the blocker that still lasts. */
    private final Map<StartBlocker, Long> since = new EnumMap<>(StartBlocker.class);

    private final Set<String> warned = new HashSet<>();
    private Set<String> without = Set.of();
    private boolean withChecks;
    private boolean isNewJob;
    private boolean expectsFailure;
    private @Nullable Set<String> endedBefore;
    private @Nullable JobState last;
    private Optional<String> lastLack = Optional.empty();

    /** @param warnings gets each task that ends and each placement that fails, while Nomad may still recover */
    public JobWait(SubmittedJob job, Limit limitBy, Consumer<String> warnings) {
        this.limitBy = limitBy;
        this.job = job;
        this.warnings = warnings;
        this.watch = new StartWatch(job, warnings);
    }

    /** Each look has the results of the services' checks. */
    public JobWait withChecks() {
        withChecks = true;
        return this;
    }

    JobWait without(Set<String> clients) {
        without = clients;
        return this;
    }

    /** Returns the wait for a job that was submitted just now, so that the test had no chance to supply what it lacks. */
    JobWait ofNewJob() {
        isNewJob = true;
        return this;
    }

    /** Returns the wait for a version that should fail: neither that nor its rollback ends the wait. */
    JobWait expectingFailure() {
        expectsFailure = true;
        return this;
    }

    /**
     * Waits until the job lacks nothing, and returns that look.
     *
     * @param what such as {@code job shop is healthy}
     * @throws TaskEndedException if it never will
     * @throws ConditionTimeoutException at the limit, with the last look
     */
    public JobState until(String what, Duration limit, Function<JobState, Optional<String>> lack) {
        try {
            Polling.await(what, limit)
                    .pollInterval(Duration.ofMillis(200))
                    // For the test's line in the stack trace.
                    .pollInSameThread()
                    .untilAsserted(() -> look(lack));
        } catch (ConditionTimeoutException e) {
            String unanswered =
                    e.getCause() instanceof ClientException call ? "\nThe last look failed: " + call.getMessage() : "";
            throw new ConditionTimeoutException(masked("timed out after " + limit.toSeconds() + " s waiting until "
                    + what + ": " + lastLack.orElse("it could not look at the job") + unanswered));
        }
        return requireNonNull(last);
    }

    private void look(Function<JobState, Optional<String>> lack) {
        JobState state = JobState.read(job, withChecks, without);
        last = state;
        if (state.version().isGone()) {
            throw new TaskEndedException("Nomad has no job " + job.id() + ": it was purged, or never submitted");
        }
        if (!expectsFailure) {
            state.version().rollback().ifPresent(reason -> {
                throw new TaskEndedException(
                        masked(reason + failures(state) + "\nIf the test expects that, call awaitRollback() first."));
            });
        }
        Optional<String> lacking = lacking(state, lack);
        if (lacking.isEmpty()) {
            return;
        }
        hopeless(state).ifPresent(reason -> {
            throw new TaskEndedException(masked("Job " + job.id() + " cannot go on, since " + reason + "; "
                    + lacking.get() + state.described() + watch.causes(state, state.version()::has)));
        });
        lastLack = Optional.of(lacking.get() + state.described());
        throw new AssertionError(lastLack.get());
    }

    /** A machine that is just losing its power tells nothing. */
    private static Optional<String> lacking(JobState state, Function<JobState, Optional<String>> lack) {
        try {
            return lack.apply(state);
        } catch (MachineException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** What became of the version before this one: why its tasks ended, or else what this wait saw last of it. */
    private String failures(JobState state) {
        Predicate<Allocation> wasRolledBack =
                one -> Long.valueOf(state.version().number() - 1).equals(one.jobVersion());
        String causes = watch.causes(state, wasRolledBack);
        return causes.isEmpty() ? lastLack.map("\nBefore that, "::concat).orElse("") : causes;
    }

    private Optional<String> hopeless(JobState state) {
        if (state.version().isStopped()) {
            return lasting(Optional.of(new SchedulerStall(StartBlocker.FINAL, "it was stopped")));
        }
        if (endedBefore == null) {
            endedBefore = new HashSet<>();
            state.allocations().stream()
                    .filter(Allocation::isEnded)
                    .map(Allocation::id)
                    .forEach(endedBefore::add);
        }
        try {
            watch.look(state, limitBy, task -> counts(task, state));
        } catch (TaskEndedException e) {
            throw state.deployment().isPresent() && state.revertsByItself()
                    ? new TaskEndedException(
                            e.getMessage()
                                    + "\nBy auto_revert Nomad will roll back to a stable version, if there is one; awaitRollback() waits for that.")
                    : e;
        }
        state.unplaced().stream().filter(warned::add).map(this::masked).forEach(warnings);
        return lasting(state.deployment()
                .flatMap(JobWait::halt)
                .or(() -> expectsFailure
                        ? Optional.empty()
                        : SchedulerStall.of(state).or(() -> isolatedCopy(state))));
    }

    private Optional<SchedulerStall> isolatedCopy(JobState state) {
        ClientView faults = ClientView.ofFaults(
                job.cluster(), job.cluster().machines(), state.version().model());
        return state.allocations().stream()
                .filter(one ->
                        withChecks && one.clientStatus().matches("lost|unknown") && !without.contains(one.nodeName()))
                .filter(faults::isIsolated)
                .map(one -> new SchedulerStall(
                        StartBlocker.ISOLATED_COPY,
                        one.nodeName() + " is cut off, and keeps its tasks; awaitHealthyWithout leaves it out"))
                .findFirst();
    }

    /** Returns its reason, once it has lasted for long enough. */
    private Optional<String> lasting(Optional<SchedulerStall> found) {
        Timeline timeline = job.cluster().timeline();
        since.keySet().retainAll(found.map(SchedulerStall::blocker).stream().toList());
        return found.filter(one -> one.blocker()
                        .endsWait(
                                timeline.since(since.computeIfAbsent(one.blocker(), any -> timeline.nanos())), limitBy))
                .map(SchedulerStall::reason);
    }

    private static Optional<SchedulerStall> halt(Deployment deployment) {
        // After a rollback, the next look has the restored version.
        if (deployment.status().equals("failed") && !JobVersion.rollsBack(deployment)) {
            return Optional.of(new SchedulerStall(StartBlocker.FINAL, "its deployment has failed"));
        }
        if (deployment.status().equals("paused")) {
            return Optional.of(new SchedulerStall(StartBlocker.FINAL, "its deployment is paused"));
        }
        return Optional.empty();
    }

    /** Whether the blocker of a task is one of this wait. Where Nomad's next attempt may well succeed, only a {@link SchedulerStall} is. */
    private boolean counts(StoppedTask task, JobState state) {
        Allocation allocation = task.allocation();
        if (expectsFailure) {
            return false;
        }
        if (EventType.TEMPLATE_WAITS.matches(task.cause())) {
            return isNewJob || isAlone();
        }
        if (state.version().model().isBatch()) {
            return state.version().isDead() || !allocation.isEnded();
        }
        Allocation.DeploymentHealth verdict = allocation.deploymentStatus();
        boolean wasHealthy = verdict != null
                && Boolean.TRUE.equals(verdict.healthy())
                && !PoststartTasks.isOne(state.version().model(), allocation, task.name());
        boolean isOldNews = endedBefore != null && endedBefore.contains(allocation.id());
        return !wasHealthy && !isOldNews && !isRetriedSoon(allocation, state);
    }

    /** A file that shortens the delay of {@code reschedule} expects its task to fail now and then. */
    private static boolean isRetriedSoon(Allocation failed, JobState state) {
        long attempts = state.allocations().stream()
                .filter(one -> state.version().has(one) && one.name().equals(failed.name()))
                .count();
        return attempts < MOST_QUICK_ATTEMPTS
                && state.version().model().groups().stream()
                        .filter(group -> group.name().equals(failed.taskGroup()))
                        .map(GroupBlock::reschedule)
                        .filter(policy -> !policy.isOff())
                        .flatMap(policy -> policy.delay().stream())
                        .anyMatch(delay -> !delay.isZero() && delay.compareTo(USUAL_RESCHEDULE_DELAY) < 0);
    }

    /** Another job may write what a template waits for. */
    private boolean isAlone() {
        return job.cluster().nomad().inNamespace("*").jobs().list().stream()
                .allMatch(other -> other.id().equals(job.id()) || other.status().equals("dead"));
    }

    private String masked(String text) {
        return job.cluster().timeline().redaction().apply(text);
    }
}
