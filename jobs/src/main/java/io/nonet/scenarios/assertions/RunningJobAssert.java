package io.nonet.scenarios.assertions;

import static java.util.Objects.requireNonNull;

import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.Evaluation;
import io.nonet.client.nomad.TaskState;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.health.ClientView;
import io.nonet.jobs.internal.health.EarlyExitCheck;
import io.nonet.jobs.internal.health.JobVersion;
import io.nonet.jobs.internal.health.Overlaps;
import io.nonet.jobs.internal.health.Overlaps.Overlap;
import io.nonet.jobs.internal.health.PoststartTasks;
import io.nonet.jobs.internal.health.Uptime;
import io.nonet.jobs.internal.model.EventType;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.running.ClusterJob;
import io.nonet.jobs.internal.running.SubmittedJob;
import io.nonet.scenarios.workload.AllocationHealth;
import io.nonet.scenarios.workload.Polling;
import io.nonet.scenarios.workload.RunningJob;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.AbstractAssert;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Assertions on the allocations of a job as it was last submitted or scaled. Those of earlier versions satisfy none, and each fails after a
 * rollback that the test has not {@linkplain RunningJob#awaitRollback awaited}.
 */
public final class RunningJobAssert extends AbstractAssert<RunningJobAssert, RunningJob> {
    RunningJobAssert(RunningJob actual) {
        super(actual, RunningJobAssert.class);
    }

    /**
     * The job runs exactly this many allocations, and each of them passes all checks of the job's services. Allocations that Nomad has told
     * to stop do not count, though they may still be finishing their work. Nor do those without a process, on a machine that is off or isolated,
     * or on a client that Nomad has lost; for those see {@link #withoutOverlap}. Of a check that fails, Consul learns only at its next run.
     *
     * <p>It never waits for an allocation to get healthy. But it watches one that has not yet {@linkplain RunningJob#awaitHealthy stayed up}
     * for the rest of that time, and fails if it does not. It also watches a further one that is about to start.
     */
    public RunningJobAssert hasHealthyAllocations(int count) {
        JobVersion version = versionWithAllocations();
        awaitScheduler(version);
        Uptime uptime = Uptime.forAssertion(version.model(), actual.cluster());
        AtomicReference<Optional<String>> unproven = new AtomicReference<>(requireHealthyNow(version, count, uptime));
        if (requireNonNull(unproven.get()).isEmpty()) {
            return this;
        }
        try {
            Polling.await(
                            "job " + actual.id() + " to stay healthy",
                            uptime.limit().plus(Polling.SOON))
                    .pollInterval(Duration.ofMillis(200))
                    .pollInSameThread()
                    .until(() -> {
                        unproven.set(requireHealthyNow(version(), count, uptime));
                        return requireNonNull(unproven.get()).isEmpty();
                    });
        } catch (ConditionTimeoutException e) {
            requireNonNull(unproven.get())
                    .map(actual.cluster().timeline().redaction()::apply)
                    .ifPresent(lack -> failWithMessage("Expected job %s to stay healthy, but %s", actual.id(), lack));
        }
        return this;
    }

    private JobVersion version() {
        isNotNull();
        JobVersion version = JobVersion.current(actual.cluster(), actual.spec());
        version.rollback()
                .ifPresent(reason -> failWithMessage(
                        "Expected job %s as it was last submitted, but %s%nIf the test expects that, call awaitRollback() first.",
                        actual.id(), reason));
        return version;
    }

    /** Any count of zero would hold for a periodic or parameterized job. */
    private JobVersion versionWithAllocations() {
        JobVersion version = version();
        if (version.model().isParent()) {
            failWithMessage(
                    "Expected job %s to have allocations, but only the job that dispatch() returns has any",
                    actual.id());
        }
        return version;
    }

    private List<AllocationHealth> health(JobVersion version) {
        return new ClusterJob(actual.cluster(), version.spec(), version.model())
                .health().stream()
                        .map(one -> new AllocationHealth(
                                one.allocation(),
                                Stream.concat(
                                                version.otherVersion(one.allocation()).stream(),
                                                one.shortcomings().stream())
                                        .toList()))
                        .toList();
    }

    /** Returns what the allocations have yet to prove. */
    private Optional<String> requireHealthyNow(JobVersion version, int count, Uptime uptime) {
        List<AllocationHealth> byAgents = health(version);
        ClientView view = new ClientView(
                actual.cluster(),
                cluster().machines(),
                version.model(),
                byAgents.stream().map(AllocationHealth::allocation).toList());
        // A task may serve for seconds before Nomad knows that it has started, as during an election.
        for (AllocationHealth one : byAgents) {
            if (view.hasStartedUnreported(one.allocation())) {
                return Optional.of("Nomad has not heard that " + describe(one.allocation()) + " runs");
            }
        }
        List<AllocationHealth> all = byAgents.stream()
                .map(one -> view.whyNotServing(one.allocation())
                        .map(reason -> new AllocationHealth(one.allocation(), List.of(reason)))
                        .orElse(one))
                .toList();
        long healthy = all.stream().filter(AllocationHealth::isHealthy).count();
        if (healthy != count) {
            failWithMessage(
                    "Expected job %s to have %d healthy allocations, but it had %d:%n%s",
                    actual.id(), count, healthy, listed(all, AllocationHealth::toString));
        }
        long running = all.stream()
                .map(AllocationHealth::allocation)
                .filter(one ->
                        one.isMeantToRunAndDoes() && view.whyNotServing(one).isEmpty())
                .count();
        if (running != count) {
            failWithMessage(
                    "Expected job %s to have %d healthy allocations and to run no other, but it runs %d:%n%s",
                    actual.id(), count, running, listed(all, AllocationHealth::toString));
        }
        List<Allocation> allocations =
                all.stream().map(AllocationHealth::allocation).toList();
        Instant now = actual.cluster().timeline().instant();
        Optional<String> unproven = uptime.look(all, AllocationHealth::allocation, AllocationHealth::isHealthy)
                .or(() -> PoststartTasks.unfinished(version.model(), allocations, now))
                .or(() -> allocations.stream()
                        .filter(one -> isAboutToStart(one, now) && view.canReport(one))
                        .map(one -> describe(one) + " is about to start")
                        .findFirst());
        if (unproven.isEmpty()) {
            EarlyExitCheck.watch(
                    cluster(),
                    version,
                    all.stream()
                            .filter(AllocationHealth::isHealthy)
                            .map(AllocationHealth::allocation)
                            .toList());
        }
        return unproven;
    }

    /** One that has waited for longer is held up, as by a template. */
    private static boolean isAboutToStart(Allocation allocation, Instant now) {
        Instant placed = allocation.createTime();
        return allocation.desiredStatus().equals("run")
                && allocation.clientStatus().equals("pending")
                && placed != null
                && now.isBefore(placed.plus(Polling.SOON));
    }

    /**
     * A batch job is done: exactly this many allocations have completed, each once. The allocations of a {@code sysbatch} job all have the
     * same name, so they are told apart by their clients. An allocation that Nomad stopped before its end, as in a drain, does not
     * count, although its status is {@code complete}. It fails while another copy of one that has completed still runs.
     *
     * <p>It waits until the clients that can do so have reported how their allocations have ended. It fails if it cannot be known whether one
     * has done its work: its client is still cut off, or it has exited with 0 after Nomad had told it to stop.
     */
    public RunningJobAssert hasCompletedAllocations(int count) {
        JobVersion version = versionWithAllocations();
        if (!version.model().isBatch()) {
            failWithMessage(
                    "Expected job %s to have completed %d allocations, but it is no batch job, and never completes any",
                    actual.id(), count);
        }
        awaitScheduler(version);
        Reported reported = awaitReports(version);
        List<Allocation> all = reported.allocations();
        ClientView view = reported.view();
        Map<String, Long> completed = all.stream()
                .filter(version::hasCompleted)
                .collect(Collectors.groupingBy(version::instanceOf, TreeMap::new, Collectors.counting()));
        if (completed.size() != count || completed.values().stream().anyMatch(times -> times != 1)) {
            failWithMessage(
                    "Expected job %s to have completed %d allocations, each once, but it completed %s:%n%s",
                    actual.id(),
                    count,
                    completed,
                    listed(
                            health(version),
                            one -> one
                                    + (JobVersion.wasOutOfTime(one.allocation())
                                            ? "; killed at its max_run_duration"
                                            : "")));
        }
        List<Allocation> again = all.stream()
                .filter(one -> completed.containsKey(version.instanceOf(one)))
                .filter(one -> view.runs(one)
                        || (!one.isEnded()
                                && one.desiredStatus().equals("run")
                                && !one.clientStatus().equals("unknown")))
                .toList();
        if (!again.isEmpty()) {
            failWithMessage(
                    "Expected job %s to have completed %d allocations, each once, but a copy still runs:%n%s",
                    actual.id(), count, listed(again, RunningJobAssert::describe));
        }
        List<Allocation> unknown = all.stream()
                .filter(one -> view.mostCompletions(one) > (version.hasCompleted(one) ? 1 : 0))
                .toList();
        if (!unknown.isEmpty()) {
            failWithMessage(
                    "Expected job %s to have completed %d allocations, each once, but it cannot be known how often these have done their work:%n%s",
                    actual.id(), count, listed(unknown, RunningJobAssert::describeEnd));
        }
        requireNoMoreWork(version, all, count);
        return this;
    }

    /** A count that is too low holds for a while in each job that has more work. */
    private void requireNoMoreWork(JobVersion version, List<Allocation> all, int count) {
        boolean goesOn = all.stream()
                .anyMatch(one ->
                        one.desiredStatus().equals("run") && one.clientStatus().matches("pending|running"));
        boolean mayHaveMore = !version.model().isEverywhere()
                && count
                        < version.model().groups().stream()
                                .mapToInt(GroupBlock::count)
                                .sum();
        if (goesOn
                || (mayHaveMore
                        && version.history().evaluations().stream()
                                .anyMatch(one -> one.status().matches("pending|blocked")))) {
            failWithMessage(
                    "Expected job %s to be done with %d completed allocations, but it has more work; call awaitCompletion() first:%n%s",
                    actual.id(), count, listed(all, RunningJobAssert::describe));
        }
    }

    /** The allocations of one version. */
    private record Reported(List<Allocation> allocations, ClientView view) {}

    private Reported awaitReports(JobVersion version) {
        Supplier<Reported> look = () -> {
            List<Allocation> own =
                    actual.allocations().stream().filter(version::has).toList();
            return new Reported(own, new ClientView(actual.cluster(), cluster().machines(), version.model(), own));
        };
        Predicate<Reported> isComplete = seen -> seen.allocations().stream().noneMatch(seen.view()::awaitsReport);
        Reported first = look.get();
        try {
            return isComplete.test(first)
                    ? first
                    : Polling.await("the clients' reports on job " + actual.id(), Polling.READY_AGAIN)
                            .pollInterval(Duration.ofMillis(200))
                            .pollInSameThread()
                            .until(look::get, isComplete);
        } catch (ConditionTimeoutException e) {
            return look.get();
        }
    }

    private static String describeEnd(Allocation allocation) {
        List<TaskState> clean = allocation.taskStates().values().stream()
                .filter(EventType.CLEAN_EXIT::isIn)
                .toList();
        if (clean.isEmpty()
                || (allocation.clientStatus().equals("complete")
                        && allocation.desiredStatus().equals("run"))) {
            return describe(allocation)
                    + "; its client has not reported how each run ended. If a fault keeps it from that, assert after the healing";
        }
        return describe(allocation)
                + (clean.stream().anyMatch(EventType.TOLD_TO_END::isIn)
                        ? "; it exited with 0 after Nomad had told it to stop. Let it exit with another code if its work is not done"
                        : "; one of its tasks has done its work");
    }

    /**
     * No two allocations of the same name run at once, of whatever version, so a replaced allocation has neither kept running nor come back.
     * What counts is a process on its machine, also for one that is {@code unknown} or {@code lost}. Canaries do not
     * count, nor do allocations that a client is stopping. Fails if the job's version has no allocations, not even ended ones, since that
     * would prove nothing.
     */
    public RunningJobAssert withoutOverlap() {
        JobVersion version = version();
        List<Allocation> all = actual.allocations();
        if (all.stream().noneMatch(version::has)) {
            awaitScheduler(version);
            all = actual.allocations();
        }
        if (all.stream().noneMatch(version::has)) {
            failWithMessage(
                    "Expected job %s to run one allocation of each name, but it has no allocations%s",
                    actual.id(), all.isEmpty() ? "" : " of the version that was last submitted");
        }
        ClientView view = new ClientView(actual.cluster(), cluster().machines(), version.model(), all);
        List<Allocation> overlapping = overlapping(
                all.stream()
                        .filter(one -> view.runs(one) && !view.isStopping(one))
                        .toList(),
                version.model().isEverywhere());
        if (!overlapping.isEmpty()) {
            failWithMessage(
                    "Expected job %s to run one allocation of each name, but it runs:%n%s",
                    actual.id(), listed(overlapping, RunningJobAssert::describe));
        }
        return this;
    }

    /**
     * No two allocations of the same name have ever run at once, as far back as Nomad knows the job. Unlike {@link #withoutOverlap}, this also
     * finds a copy that has ended since, such as one on a client that was cut off and is healed now. A canary does not count beside the version
     * that it is to replace.
     *
     * <p>It first waits until Nomad has noticed each client that a fault has silenced, has started the replacements, and has heard from the
     * clients that are back. It also fails if it cannot be known when a copy has ended, or if no allocation has ever run.
     */
    public RunningJobAssert neverOverlapped() {
        JobVersion version = version();
        Duration limit = cluster().systems().withSlack(Polling.READY_AGAIN);
        AtomicReference<List<Overlap>> found = new AtomicReference<>(List.of());
        AtomicReference<Optional<String>> open = new AtomicReference<>(Optional.of("Nomad does not answer"));
        try {
            Polling.await("all allocations of job " + actual.id() + " accounted for", limit)
                    .pollInterval(Duration.ofMillis(200))
                    .pollInSameThread()
                    .until(() -> {
                        List<Evaluation> evaluations = version.history().evaluations();
                        List<Allocation> all = actual.allocations();
                        ClientView view =
                                new ClientView(actual.cluster(), cluster().machines(), version.model(), all);
                        List<Overlap> overlaps = Overlaps.of(actual.cluster(), version, all, view);
                        Optional<String> unknown = Overlaps.openQuestion(evaluations, all, view);
                        found.set(overlaps);
                        open.set(unknown);
                        return unknown.isEmpty()
                                || overlaps.stream()
                                        .anyMatch(one -> one.isCertain()
                                                && !view.awaitsReport(
                                                        one.earlier().allocation()));
                    });
        } catch (ConditionTimeoutException e) {
            failWithMessage(
                    "Expected that job %s never ran twice, but that cannot be known: after %d s, %s",
                    actual.id(), limit.toSeconds(), requireNonNull(open.get()).orElse(""));
        }
        List<Overlap> overlaps = requireNonNull(found.get());
        if (!overlaps.isEmpty()) {
            failWithMessage(
                    "Expected that job %s never ran twice, but it %s:%n%s",
                    actual.id(),
                    overlaps.stream().anyMatch(Overlap::isCertain) ? "did" : "may have",
                    listed(overlaps, RunningJobAssert::describe));
        }
        if (actual.allocations().stream()
                .allMatch(one -> one.taskStates().values().stream().allMatch(task -> task.startedAt() == null))) {
            failWithMessage(
                    "Expected that job %s never ran twice, but it has never run:%n%s",
                    actual.id(), listed(actual.allocations(), RunningJobAssert::describe));
        }
        return this;
    }

    private static String describe(Overlap overlap) {
        Allocation earlier = overlap.earlier().allocation();
        Allocation later = overlap.later().allocation();
        return String.format(
                Locale.ROOT,
                "%s ran as %s on %s and as %s on %s, for %s%.1f s from %s on%s",
                earlier.name(),
                earlier.id(),
                earlier.nodeName(),
                later.id(),
                later.nodeName(),
                overlap.isCertain() ? "" : "up to ",
                overlap.length().toMillis() / 1000.0,
                overlap.later().start().truncatedTo(ChronoUnit.MILLIS),
                overlap.isCertain()
                        ? ""
                        : "; the first client has not told when its copy ended, so assert after the healing");
    }

    /** So that the result does not depend on how soon after a submission or a scaling it is asked for. */
    private static void awaitScheduler(JobVersion version) {
        Polling.await("the evaluation of job " + version.spec().id(), Polling.SOON)
                .until(() -> version.history().evaluations().stream()
                        .noneMatch(one -> one.status().equals("pending")
                                && one.createIndex() >= version.index()
                                && one.triggeredBy().matches("job-register|job-scaling")));
    }

    /**
     * Returns those running allocations that have the name of another. Canaries do not count, as each has the name of the allocation that
     * it may replace.
     *
     * @param onEachNode whether each node may run an allocation of the same name, as with system jobs
     */
    static List<Allocation> overlapping(List<Allocation> running, boolean onEachNode) {
        return running.stream()
                .filter(allocation -> !isCanary(allocation))
                .collect(Collectors.groupingBy(
                        allocation -> onEachNode ? allocation.name() + allocation.nodeName() : allocation.name(),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values()
                .stream()
                .filter(named -> named.size() > 1)
                .flatMap(List::stream)
                .toList();
    }

    private static boolean isCanary(Allocation allocation) {
        Allocation.DeploymentHealth health = allocation.deploymentStatus();
        return health != null && health.canary();
    }

    private <T> String listed(List<T> allocations, Function<T, String> description) {
        if (allocations.isEmpty()) {
            return SubmittedJob.of(actual).model().isParent()
                    ? "  (only the job that dispatch() returns has allocations)"
                    : "  (no allocations)";
        }
        return actual.cluster()
                .timeline()
                .redaction()
                .apply(allocations.stream()
                        .map(each -> "  - " + description.apply(each))
                        .collect(Collectors.joining("\n")));
    }

    private static String describe(Allocation allocation) {
        return "%s %s on %s: status %s, desired status %s"
                .formatted(
                        allocation.name(),
                        allocation.id(),
                        allocation.nodeName(),
                        allocation.clientStatus(),
                        allocation.desiredStatus());
    }

    private RunningCluster cluster() {
        return SubmittedJob.of(actual).cluster();
    }
}
