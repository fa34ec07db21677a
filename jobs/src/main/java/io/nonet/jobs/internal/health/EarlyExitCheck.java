package io.nonet.jobs.internal.health;

import io.nonet.client.ClientException;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.TaskState;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.LateChecks;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.observe.FaultStage;
import io.nonet.observe.Observation;
import io.nonet.observe.TimedObservation;
import io.nonet.observe.internal.Notes;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Fails a test at its end if a task exited by itself soon after a wait had accepted it as healthy. Thanks to this late check, the wait need
 * not last until the task is old enough to rule out an early crash.
 */
public final class EarlyExitCheck {
    /** Nomad tells of a crash a moment later, and a fault is recorded once it is in place. */
    private static final Duration MOMENT = Duration.ofSeconds(1);

    private final Cluster cluster;
    private final JobVersion version;
    private final List<String> allocations;
    private final Instant since;
    /** A later test of the same set-up has another timeline, which does not explain them. */
    private final Set<Uptime.Crash> judged = new HashSet<>();

    private boolean isOver;

    private EarlyExitCheck(Cluster cluster, JobVersion version, List<Allocation> young) {
        this.cluster = cluster;
        this.version = version;
        this.allocations = young.stream().map(Allocation::id).toList();
        this.since = cluster.timeline().instant();
    }

    /** Whether {@link #watch} has any effect: only a test of the JUnit extension can still be failed after a wait. */
    static boolean canWatch(Cluster cluster) {
        return LateChecks.of(cluster.name()).isPresent();
    }

    /** Takes the allocations that were called healthy just now. */
    public static void watch(Cluster cluster, JobVersion version, List<Allocation> healthy) {
        Instant oldEnough = cluster.timeline().instant().minus(Uptime.SHORTEST_RUN);
        List<Allocation> young = healthy.stream()
                .filter(one -> one.taskStates().values().stream()
                        .anyMatch(task ->
                                task.startedAt() != null && task.startedAt().isAfter(oldEnough)))
                .toList();
        if (!young.isEmpty() && !version.model().isBatch()) {
            LateChecks.of(cluster.name())
                    .ifPresent(checks -> checks.add(new EarlyExitCheck(cluster, version, young)::check));
        }
    }

    private void check() {
        if (isOver) {
            return;
        }
        isOver = cluster.timeline().instant().isAfter(since.plus(Uptime.SHORTEST_RUN));
        try {
            for (Allocation allocation : version.history().allocations()) {
                if (allocations.contains(allocation.id())) {
                    version.model().tasksOf(allocation.taskGroup()).stream()
                            .filter(TaskBlock::lasts)
                            .forEach(task -> check(allocation, task.name()));
                }
            }
        } catch (ClientException e) {
            e.throwIfIncompleteAnswer();
            Notes.incident(
                    cluster.timeline(),
                    "Cannot check that the tasks of job " + version.spec().id() + " have stayed up: " + e.getMessage());
        }
    }

    private void check(Allocation allocation, String task) {
        Optional<TaskState> state = Optional.ofNullable(allocation.taskStates().get(task));
        for (Uptime.Crash crash : state.map(Uptime::crashes).orElse(List.of())) {
            if (crash.life().compareTo(Uptime.SHORTEST_RUN) < 0
                    && crash.time().isAfter(since.minus(MOMENT))
                    && judged.add(crash)
                    && !mayBeTheTests(allocation, crash)) {
                String failure =
                        "Job %s was healthy by its min_healthy_time, but task %s of %s on %s ended by itself %d ms after its start: %s"
                                .formatted(
                                        version.spec().id(),
                                        task,
                                        allocation.name(),
                                        allocation.nodeName(),
                                        crash.life().toMillis(),
                                        crash.exit().displayMessage());
                throw new AssertionError(cluster.timeline().redaction().apply(failure));
            }
        }
    }

    /** Whether a signal has asked it to end, or the test has done something to its node, its calls or its tasks before. */
    private boolean mayBeTheTests(Allocation allocation, Uptime.Crash crash) {
        return List.of("1", "2", "15").contains(crash.exit().details().getOrDefault("signal", ""))
                || cluster.timeline().snapshot().all().stream()
                        .filter(seen -> seen.time().isAfter(since)
                                && seen.time().isBefore(crash.time().plus(MOMENT)))
                        .map(TimedObservation::observation)
                        .anyMatch(seen -> touches(seen, allocation.nodeName()));
    }

    private static boolean touches(Observation seen, String node) {
        if (seen instanceof Observation.Fault fault && fault.stage() == FaultStage.INJECTED) {
            // Of two sides, the smaller one is first. A fault of a service, and a ring, have none.
            return fault.affected()
                    .map(parts -> parts.node()
                            .map(node::equals)
                            .orElseGet(() -> parts.sides()
                                    .map(sides -> sides.from().contains(node)
                                            || (sides.to().contains(node)
                                                    && sides.to().size()
                                                            <= sides.from().size()))
                                    .orElse(true)))
                    .orElse(true);
        }
        return seen instanceof Observation.Step step && step.description().startsWith("on " + node + ": ");
    }
}
