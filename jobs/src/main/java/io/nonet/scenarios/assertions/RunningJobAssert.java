package io.nonet.scenarios.assertions;

import static java.util.Objects.requireNonNull;

import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.TaskState;
import io.nonet.jobs.internal.health.Uptime;
import io.nonet.scenarios.workload.AllocationHealth;
import io.nonet.scenarios.workload.Polling;
import io.nonet.scenarios.workload.RunningJob;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.assertj.core.api.AbstractAssert;
import org.awaitility.core.ConditionTimeoutException;

/** Assertions on the allocations of a job. */
public final class RunningJobAssert extends AbstractAssert<RunningJobAssert, RunningJob> {
    RunningJobAssert(RunningJob actual) {
        super(actual, RunningJobAssert.class);
    }

    /**
     * The job runs exactly this many allocations, and each of them passes all checks of the job's services in Consul. Allocations that Nomad
     * has told to stop do not count, though they may still be finishing their work. Nor do those on a machine that a {@code
     * MachineFault} has powered off. Of other failures Nomad and Consul learn only after some seconds.
     *
     * <p>It never waits for an allocation to get healthy. But it watches one that has not yet {@linkplain RunningJob#awaitHealthy stayed up}
     * for the rest of that time, and fails if it does not.
     */
    public RunningJobAssert hasHealthyAllocations(int count) {
        isNotNull();
        Uptime uptime = Uptime.forAssertion(actual.model(), actual.cluster().timeline());
        AtomicReference<Optional<String>> unproven = new AtomicReference<>(requireHealthyNow(count, uptime));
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
                        unproven.set(requireHealthyNow(count, uptime));
                        return requireNonNull(unproven.get()).isEmpty();
                    });
        } catch (ConditionTimeoutException e) {
            requireNonNull(unproven.get())
                    .map(actual.cluster().timeline().redaction()::apply)
                    .ifPresent(lack -> failWithMessage("Expected job %s to stay healthy, but %s", actual.id(), lack));
        }
        return this;
    }

    /** Returns what the allocations have yet to prove. */
    private Optional<String> requireHealthyNow(int count, Uptime uptime) {
        List<AllocationHealth> all = actual.health();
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
     * count, although its status is {@code complete}.
     */
    public RunningJobAssert hasCompletedAllocations(int count) {
        isNotNull();
        List<Allocation> all = actual.allocations();
        Map<String, Long> completed = all.stream()
                .filter(allocation -> allocation.clientStatus().equals("complete") && !wasCutShort(allocation))
                .collect(Collectors.groupingBy(
                        allocation -> actual.spec().type().startsWith("sys")
                                ? allocation.name() + " on " + allocation.nodeName()
                                : allocation.name(),
                        Collectors.counting()));
        if (completed.size() != count || completed.values().stream().anyMatch(times -> times != 1)) {
            failWithMessage(
                    "Expected job %s to have completed %d allocations, each once, but it completed %s:%n%s",
                    actual.id(), count, completed, listed(actual.health(), AllocationHealth::toString));
        }
        return this;
    }

    private static boolean wasCutShort(Allocation allocation) {
        return !allocation.desiredStatus().equals("run")
                && allocation.taskStates().values().stream().anyMatch(RunningJobAssert::wasKilledAtWork);
    }

    /** Nomad also kills sidecars once the work is done, and tasks that have ended already. */
    private static boolean wasKilledAtWork(TaskState task) {
        List<String> events = task.events().stream().map(TaskState.Event::type).toList();
        int killing = events.indexOf("Killing");
        if (killing < 0 || events.contains("Main Tasks Dead") || events.contains("Leader Task Dead")) {
            return false;
        }
        int ended = events.subList(0, killing).lastIndexOf("Terminated");
        return ended < 0 || events.subList(ended, killing).contains("Restarting");
    }

    /**
     * No two allocations of the same name run at once, so a replaced allocation has neither kept running nor come back. Allocations that Nomad
     * has told to stop do not count. Fails if the job has no allocations at all, not even ended ones, since that would prove nothing.
     */
    public RunningJobAssert withoutOverlap() {
        isNotNull();
        boolean onEachNode = actual.spec().type().startsWith("sys");
        List<Allocation> all = actual.allocations();
        if (all.isEmpty()) {
            failWithMessage(
                    "Expected job %s to run one allocation of each name, but it has no allocations", actual.id());
        }
        List<Allocation> overlapping = overlapping(all, onEachNode);
        if (!overlapping.isEmpty()) {
            failWithMessage(
                    "Expected job %s to run one allocation of each name, but it runs:%n%s",
                    actual.id(), listed(overlapping, RunningJobAssert::describe));
        }
        return this;
    }

    /**
     * The allocations that run at the same time as another one of the same name. Allocations that Nomad has told to stop do not count, as they
     * may still be finishing their work. Canaries do not count either, as each has the name of the allocation that it may replace.
     *
     * @param onEachNode whether each node may run an allocation of the same name, as with system jobs
     */
    static List<Allocation> overlapping(List<Allocation> allocations, boolean onEachNode) {
        return allocations.stream()
                .filter(allocation -> RunningJob.isMeantToRunAndDoes(allocation) && !isCanary(allocation))
                .collect(Collectors.groupingBy(
                        allocation -> onEachNode ? allocation.name() + allocation.nodeId() : allocation.name(),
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

    private static <T> String listed(List<T> allocations, Function<T, String> description) {
        return allocations.isEmpty()
                ? "  (no allocations)"
                : allocations.stream()
                        .map(each -> "  - " + description.apply(each))
                        .collect(Collectors.joining("\n"));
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
}
