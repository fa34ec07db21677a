package io.nonet.jobs.internal.health;

import io.nonet.chaos.ActiveFault;
import io.nonet.chaos.Chaos;
import io.nonet.chaos.FaultException;
import io.nonet.chaos.internal.LiveTasks;
import io.nonet.client.ClientException;
import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.TaskState;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.LateChecks;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.Waiting;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.observe.FaultStage;
import io.nonet.observe.Judged;
import io.nonet.observe.Observation;
import io.nonet.observe.TimedObservation;
import io.nonet.observe.Verdict;
import io.nonet.observe.internal.Notes;
import io.nonet.operator.Operator;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Fails a test at its end if a task exited by itself soon after a wait had accepted it as healthy. Thanks to this late check, the wait need
 * not last until the task is old enough to rule out an early crash. The test's end waits for what is left of that time.
 *
 * <p>A test may end while Nomad is down. Then the processes on the machines show that their tasks have stayed up. If they do not, this heals
 * the faults of the test, and asks Nomad why. If that fails, too, the test is inconclusive.
 */
public final class EarlyExitCheck {
    /** Nomad tells of a crash a moment later, and a fault is recorded once it is in place. */
    private static final Duration MOMENT = Duration.ofSeconds(1);

    /** For a machine's boot, an election, and a client's next report. */
    private static final Duration AFTER_HEALING = Duration.ofMinutes(1);

    private final RunningCluster cluster;
    private final JobVersion version;
    private final List<Allocation> young;
    private final Instant since;
    /** A later test of the same set-up has another timeline, which does not explain them. */
    private final Set<Uptime.Crash> judged = new HashSet<>();

    /** When the healthy process of a task was first found missing on its machine. */
    private final Map<Task, Instant> missedAt = new HashMap<>();

    /** When a fault first hit each node of these allocations. A later test of the same set-up has another timeline. */
    private final Map<String, Instant> touchedAt = new HashMap<>();

    private final Set<Commands> commands = new HashSet<>();

    private boolean isOver;

    /** A test has run commands on a node. They explain a crash there until that test ends, and a moment after the last of them. */
    private record Commands(String node, Instant from, Instant until) {}

    private record Task(String allocation, String name) {}

    private EarlyExitCheck(RunningCluster cluster, JobVersion version, List<Allocation> young) {
        this.cluster = cluster;
        this.version = version;
        this.young = young;
        this.since = cluster.timeline().instant();
    }

    /** Takes the allocations that were called healthy just now. */
    public static void watch(RunningCluster cluster, JobVersion version, List<Allocation> healthy) {
        List<Allocation> young = healthy.stream()
                .filter(one -> isYoung(one, cluster.timeline().instant()))
                .toList();
        if (!young.isEmpty() && !version.model().isBatch()) {
            LateChecks.of(cluster.name())
                    .ifPresent(checks -> checks.add(new EarlyExitCheck(cluster, version, young)::check));
        }
    }

    private void check(boolean isLast) {
        if (isOver) {
            return;
        }
        noteTouches();
        if (isLast) {
            watchOut();
        }
        boolean isLastLook = cluster.timeline().instant().isAfter(since.plus(Uptime.SHORTEST_RUN));
        check(allocations());
        isOver = isLastLook;
    }

    /** Waits until no task is left that could still crash young, and fails as soon as one does. */
    private void watchOut() {
        if (!isTooEarlyFor(young)) {
            return;
        }
        Waiting.await("the tasks of job " + version.spec().id() + " to outlive an early crash")
                .pollInterval(Duration.ofMillis(250))
                .pollInSameThread()
                .atMost(Uptime.SHORTEST_RUN.plus(AFTER_HEALING))
                .until(() -> {
                    List<Allocation> now;
                    try {
                        now = version.history().allocations();
                    } catch (ClientException e) {
                        return !isTooEarlyFor(young);
                    }
                    check(now);
                    return !isTooEarlyFor(young.stream()
                            .filter(watched -> now.stream()
                                    .anyMatch(one -> one.id().equals(watched.id()) && one.isMeantToRunAndDoes()))
                            .toList());
                });
    }

    private boolean isTooEarlyFor(List<Allocation> allocations) {
        Instant now = cluster.timeline().instant();
        // The clock of a client may be ahead.
        return now.isBefore(since.plus(Uptime.SHORTEST_RUN))
                && allocations.stream().anyMatch(one -> !touchedAt.containsKey(one.nodeName()) && isYoung(one, now));
    }

    private static boolean isYoung(Allocation allocation, Instant now) {
        return allocation.taskStates().values().stream()
                .anyMatch(task -> task.startedAt() != null
                        && now.isBefore(task.startedAt().plus(Uptime.SHORTEST_RUN)));
    }

    private void noteTouches() {
        List<TimedObservation<?>> later = cluster.timeline().snapshot().all().stream()
                .filter(seen -> seen.time().isAfter(since))
                .toList();
        for (Allocation allocation : young) {
            later.stream()
                    .filter(seen -> touches(seen.observation(), allocation.nodeName()))
                    .findFirst()
                    .ifPresent(seen -> touchedAt.putIfAbsent(allocation.nodeName(), seen.time()));
            List<Instant> times = later.stream()
                    .filter(seen -> seen.observation() instanceof Observation.Step step
                            && step.description().startsWith("on " + allocation.nodeName() + ": "))
                    .map(TimedObservation::time)
                    .toList();
            if (!times.isEmpty()) {
                commands.add(new Commands(
                        allocation.nodeName(),
                        times.getFirst(),
                        Collections.max(List.of(
                                cluster.timeline().instant(), times.getLast().plus(MOMENT)))));
            }
        }
    }

    private void check(List<Allocation> now) {
        for (Allocation allocation : now) {
            if (young.stream().anyMatch(watched -> watched.id().equals(allocation.id()))) {
                lastingTasks(allocation).forEach(task -> check(allocation, task.name()));
            }
        }
    }

    private List<TaskBlock> lastingTasks(Allocation allocation) {
        return version.model().tasksOf(allocation.taskGroup()).stream()
                .filter(TaskBlock::lasts)
                .toList();
    }

    /** The job's allocations as Nomad has them; none if the machines show that nothing has crashed. */
    private List<Allocation> allocations() {
        try {
            return version.history().allocations();
        } catch (ClientException e) {
            e.throwIfIncompleteAnswer();
        }
        try {
            Duration watched = Duration.between(since, cluster.timeline().instant());
            List<Allocation> doubtful = withoutProcessFor(watched);
            return doubtful.isEmpty() ? List.of() : afterHealing(doubtful);
        } catch (ConditionTimeoutException | FaultException | MachineException e) {
            throw new UncheckedTasksError(version.spec().id(), e);
        }
    }

    /** The allocations with a task of which no process is seen that is so old. */
    private List<Allocation> withoutProcessFor(Duration time) {
        Map<String, Optional<LiveTasks>> looks = Parallel.byItem(
                young.stream().map(Allocation::nodeName).distinct().toList(),
                node -> cluster.machines().all().stream()
                        .filter(machine -> machine.node().name().equals(node))
                        .findFirst()
                        .flatMap(LiveTasks::on));
        Instant now = cluster.timeline().instant();
        List<Allocation> doubtful = new ArrayList<>();
        for (Allocation allocation : young) {
            Optional<LiveTasks> look = looks.getOrDefault(allocation.nodeName(), Optional.empty());
            List<TaskBlock> unseen = lastingTasks(allocation).stream()
                    .filter(task -> look.isEmpty() || !look.get().hasRunFor(allocation.id(), task.name(), time))
                    .toList();
            unseen.stream()
                    .filter(task -> LiveTasks.DRIVERS.contains(task.driver()))
                    .forEach(task -> missedAt.putIfAbsent(new Task(allocation.id(), task.name()), now));
            if (!unseen.isEmpty()) {
                doubtful.add(allocation);
            }
        }
        return doubtful;
    }

    private List<Allocation> afterHealing(List<Allocation> doubtful) {
        Notes.incident(
                cluster.timeline(),
                "Nomad does not answer at the end of the test, so Nonet heals the test's faults to check that the tasks of job "
                        + version.spec().id() + " have stayed up");
        healFaultsOfTest();
        return Waiting.await("Nomad's report of the tasks")
                .pollInterval(MOMENT)
                .atMost(cluster.systems().withSlack(AFTER_HEALING))
                .ignoreExceptionsInstanceOf(ClientException.class)
                .until(
                        () -> version.history().allocations(),
                        now -> doubtful.stream().allMatch(old -> isReported(old, now)));
    }

    /** Those of a class's set-up are recorded in another run, and stay for its other tests. */
    private void healFaultsOfTest() {
        List<String> active =
                Chaos.on(cluster).active().stream().map(ActiveFault::id).toList();
        List<Observation.Fault> recorded = cluster.timeline().snapshot().values(Observation.Fault.class);
        // A run names a fault by its id and its kind.
        List<String> own = active.stream()
                .filter(id -> recorded.stream()
                        .anyMatch(fault -> fault.stage() == FaultStage.INJECTED
                                && fault.id().startsWith(id + " ")))
                .toList();
        if (own.containsAll(active)) {
            Chaos.on(cluster).healAll();
        } else {
            Operator.on(cluster).healIds(own.toArray(String[]::new));
        }
    }

    /** Whether the servers have heard what became of an allocation whose process is gone. At first they have only what they knew before. */
    private boolean isReported(Allocation old, List<Allocation> now) {
        List<TaskBlock> tasks = lastingTasks(old);
        if (!tasks.stream().allMatch(task -> LiveTasks.DRIVERS.contains(task.driver()))) {
            return cluster.readiness().check().despiteDrains().problems().isEmpty();
        }
        return now.stream()
                .filter(allocation -> allocation.id().equals(old.id()))
                .allMatch(allocation -> tasks.stream()
                        .anyMatch(task -> !isSameRun(
                                old.taskStates().get(task.name()),
                                allocation.taskStates().get(task.name()))));
    }

    private static boolean isSameRun(@Nullable TaskState old, @Nullable TaskState now) {
        return old != null
                && now != null
                && now.state().equals("running")
                && Objects.equals(old.startedAt(), now.startedAt());
    }

    private void check(Allocation allocation, String task) {
        Optional<TaskState> state = Optional.ofNullable(allocation.taskStates().get(task));
        for (Uptime.Crash reported : state.map(Uptime::crashes).orElse(List.of())) {
            Uptime.Crash crash = redated(reported, missedAt.get(new Task(allocation.id(), task)));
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

    /** A client that was down gives an exit the time at which it has learnt of it. */
    private static Uptime.Crash redated(Uptime.Crash crash, @Nullable Instant missed) {
        Instant start = crash.time().minus(crash.life());
        return missed != null && start.isBefore(missed) && missed.isBefore(crash.time())
                ? new Uptime.Crash(Duration.between(start, missed), missed, crash.exit())
                : crash;
    }

    /** Whether a signal has asked it to end, or the test has done something to its node, its calls or its tasks, or has closed a server that it exposed. */
    private boolean mayBeTheTests(Allocation allocation, Uptime.Crash crash) {
        return List.of("1", "2", "15").contains(crash.exit().details().getOrDefault("signal", ""))
                || Stream.concat(
                                Stream.ofNullable(touchedAt.get(allocation.nodeName())),
                                cluster.exposures().firstRefusal().stream())
                        .anyMatch(time -> time.isBefore(crash.time().plus(MOMENT)))
                || commands.stream()
                        .anyMatch(some -> some.node().equals(allocation.nodeName())
                                && some.from().isBefore(crash.time().plus(MOMENT))
                                && crash.time().isBefore(some.until().plus(MOMENT)));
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
        return false;
    }

    /** The check could not be made, so the test has not passed. */
    private static final class UncheckedTasksError extends AssertionError implements Judged {
        private static final long serialVersionUID = 1L;

        UncheckedTasksError(String job, RuntimeException cause) {
            super(
                    "Cannot check that the tasks of job " + job
                            + " have stayed up: their processes are not the ones that were"
                            + " healthy, and Nomad does not tell why. " + cause.getMessage()
                            + "\n  What to do: Let Nomad work again before the test ends.",
                    cause);
        }

        @Override
        public Verdict verdict() {
            return Verdict.INCONCLUSIVE;
        }
    }
}
