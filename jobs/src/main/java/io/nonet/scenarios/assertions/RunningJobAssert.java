package io.nonet.scenarios.assertions;

import static java.util.Objects.requireNonNull;

import io.nonet.client.nomad.Allocation;
import io.nonet.jobs.internal.health.JobVersion;
import io.nonet.jobs.internal.health.TaskProcesses;
import io.nonet.jobs.internal.health.Uptime;
import io.nonet.scenarios.workload.AllocationHealth;
import io.nonet.scenarios.workload.Polling;
import io.nonet.scenarios.workload.RunningJob;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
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
     * to stop do not count, though they may still be finishing their work. Nor do those on a machine that a {@code MachineFault} has
     * powered off, or on a client that Nomad has lost; for those see {@link #withoutOverlap}. Of other failures Nomad and Consul learn only
     * after some seconds.
     *
     * <p>It never waits for an allocation to get healthy. But it watches one that has not yet {@linkplain RunningJob#awaitHealthy stayed up}
     * for the rest of that time, and fails if it does not.
     */
    public RunningJobAssert hasHealthyAllocations(int count) {
        JobVersion version = version();
        Uptime uptime = Uptime.forAssertion(version.model(), actual.cluster().timeline());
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

    private List<AllocationHealth> health(JobVersion version) {
        return new RunningJob(actual.cluster(), version.spec(), version.model())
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
        List<AllocationHealth> all = health(version);
        long healthy = all.stream().filter(AllocationHealth::isHealthy).count();
        if (healthy != count) {
            failWithMessage(
                    "Expected job %s to have %d healthy allocations, but it had %d:%n%s",
                    actual.id(), count, healthy, listed(all, AllocationHealth::toString));
        }
        long running = all.stream()
                .map(AllocationHealth::allocation)
                .filter(RunningJob::isMeantToRunAndDoes)
                .count();
        if (running != count) {
            failWithMessage(
                    "Expected job %s to have %d healthy allocations and to run no other, but it runs %d:%n%s",
                    actual.id(), count, running, listed(all, AllocationHealth::toString));
        }
        return uptime.look(all, AllocationHealth::allocation, AllocationHealth::isHealthy);
    }

    /**
     * A batch job is done: exactly this many allocations have completed, each once. The allocations of a {@code sysbatch} job all have the
     * same name, so they are told apart by their clients. An allocation that Nomad stopped before its end, as in a drain, does not
     * count, although its status is {@code complete}. It fails while another copy of one that has completed may still run.
     */
    public RunningJobAssert hasCompletedAllocations(int count) {
        JobVersion version = version();
        List<Allocation> all = actual.allocations();
        Map<String, Long> completed = all.stream()
                .filter(version::hasCompleted)
                .collect(Collectors.groupingBy(version::instanceOf, TreeMap::new, Collectors.counting()));
        if (completed.size() != count || completed.values().stream().anyMatch(times -> times != 1)) {
            failWithMessage(
                    "Expected job %s to have completed %d allocations, each once, but it completed %s:%n%s",
                    actual.id(), count, completed, listed(health(version), AllocationHealth::toString));
        }
        List<Allocation> again = all.stream()
                .filter(one -> version.has(one) && completed.containsKey(version.instanceOf(one)) && mayRun(one))
                .toList();
        if (!again.isEmpty()) {
            failWithMessage(
                    "Expected job %s to have completed %d allocations, each once, but a copy still runs:%n%s",
                    actual.id(), count, listed(again, RunningJobAssert::describe));
        }
        return this;
    }

    /**
     * No two allocations of the same name run at once, of whatever version, so a replaced allocation has neither kept running nor come back.
     * One that is {@code unknown} or {@code lost} counts as running, unless its machine is off or has no process of it. Canaries do not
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
        List<Allocation> overlapping = overlapping(
                all.stream().filter(this::mayRun).toList(), version.model().isEverywhere());
        if (!overlapping.isEmpty()) {
            failWithMessage(
                    "Expected job %s to run one allocation of each name, but it runs:%n%s",
                    actual.id(), listed(overlapping, RunningJobAssert::describe));
        }
        return this;
    }

    /** So that the result does not depend on how soon after a submission it is asked for. */
    private static void awaitScheduler(JobVersion version) {
        Polling.await("the evaluation of job " + version.spec().id(), Polling.SOON)
                .until(() -> version.history().evaluations().stream()
                        .noneMatch(one -> one.status().equals("pending") && one.createIndex() == version.index()));
    }

    private boolean mayRun(Allocation allocation) {
        return RunningJob.isMeantToRunAndDoes(allocation) || TaskProcesses.mayRunUnseen(actual.cluster(), allocation);
    }

    /**
     * Those of some running allocations that have the name of another. Canaries do not count, as each has the name of the allocation that it
     * may replace.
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
            return actual.model().isParent()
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
        return "%s %s on %s: status %s, desired status %s%s"
                .formatted(
                        allocation.name(),
                        allocation.id(),
                        allocation.nodeName(),
                        allocation.clientStatus(),
                        allocation.desiredStatus(),
                        allocation.isRunning() ? "" : "; its machine has not stopped it");
    }
}
