package io.nonet.trial.internal.facts;

import static java.util.Objects.requireNonNullElse;

import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.TaskState;
import io.nonet.client.nomad.TaskState.Event;
import io.nonet.jobs.internal.model.EventType;
import io.nonet.trial.internal.round.Group;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What has happened to the tasks of a group since a disturbance began, in the order of time. */
public record TaskEvents(Group group, List<TaskEvent> all) {
    /** No program gives up waiting so soon. */
    private static final Duration SHORT_LIFE = Duration.ofSeconds(5);

    /** As many as Nomad gives a task by default. */
    private static final int SHORT_LIVES = 3;

    /**
     * Takes the events that are new.
     *
     * @param before the allocations when the disturbance began
     * @param now the group's allocations since then, with their latest events
     */
    public static TaskEvents since(Group group, List<Allocation> before, List<Allocation> now) {
        Set<Event> old = before.stream()
                .flatMap(allocation -> allocation.taskStates().values().stream())
                .flatMap(state -> state.events().stream())
                .collect(Collectors.toSet());
        List<TaskEvent> events = new ArrayList<>();
        for (Allocation allocation : now) {
            new TreeMap<>(allocation.taskStates()).forEach((task, state) -> {
                boolean wasAsked = false;
                for (Event event : state.events()) {
                    TaskEvent one = new TaskEvent(allocation, task, event, wasAsked);
                    if (!old.contains(event)) {
                        events.add(one);
                    }
                    wasAsked = one.is(EventType.TOLD_TO_END)
                            || one.is(EventType.SIGKILL)
                            || (wasAsked && !one.is(EventType.STARTED));
                }
            });
        }
        events.sort(Comparator.comparing(TaskEvent::time));
        return new TaskEvents(group, List.copyOf(events));
    }

    public Stream<TaskEvent> of(EventType type) {
        return all.stream().filter(one -> one.is(type));
    }

    public boolean have(EventType type) {
        return of(type).findAny().isPresent();
    }

    /** Whether its task runs for as long as its allocation. */
    public boolean isLasting(TaskEvent one) {
        return group.lastingTasks().contains(one.task());
    }

    /** The names of the tasks that Nomad told to stop, and killed when their {@code kill_timeout} was over. */
    List<String> killedAfterTimeout() {
        Set<String> killed = new TreeSet<>();
        Map<String, Instant> told = new HashMap<>();
        for (TaskEvent one : all) {
            String task = one.allocation().id() + one.task();
            if (one.is(EventType.KILLING) || one.is(EventType.RESTART_SIGNALED)) {
                told.putIfAbsent(task, one.time());
            } else if (one.is(EventType.EXIT)) {
                Duration waited = Duration.between(requireNonNullElse(told.remove(task), one.time()), one.time());
                if (one.is(EventType.EXIT_BY_SIGKILL) && waited.compareTo(group.killTimeout(one.task())) >= 0) {
                    killed.add(one.task());
                }
            }
        }
        return List.copyOf(killed);
    }

    /** The first task that ended by itself, or could not start. */
    public Optional<TaskEvent> firstFailure() {
        return all.stream().filter(this::isFailure).findFirst();
    }

    /** Each time that a task ended by itself, could not start, or was refused by its driver. */
    public List<TaskEvent> failedStarts() {
        List<TaskEvent> failures = all.stream()
                .filter(one -> isFailure(one) || one.is(EventType.FAILED_VALIDATION))
                .toList();
        // A hook also fails when its task is killed for another failure.
        return failures.isEmpty() ? of(EventType.FAILED_HOOK).toList() : failures;
    }

    private boolean isFailure(TaskEvent one) {
        return one.is(EventType.CANNOT_START)
                || one.is(EventType.TEMPLATE_FAILED)
                || one.is(EventType.FAILED_SCRIPT)
                || one.is(EventType.NO_VAULT_TOKEN)
                || (one.isOwnExit() && !isDone(one));
    }

    /**
     * When tasks ended by themselves, could not start, or were restarted for their checks, on the timeline.
     *
     * @param zero when that began, by the clock of the events
     */
    List<Long> failures(Instant zero) {
        return all.stream()
                .filter(one -> isFailure(one) || one.is(EventType.CHECK_RESTART))
                .flatMap(one -> Stream.ofNullable(one.event().time()))
                .map(time -> Duration.between(zero, time).toNanos())
                .toList();
    }

    /** Whether a task has failed in a way that no time limit of its own explains: again and again at once, or for good at its start. */
    boolean failsWithoutWaiting() {
        Map<String, Instant> started = new HashMap<>();
        Map<String, Integer> shortLives = new HashMap<>();
        for (TaskEvent one : all) {
            String task = one.allocation().name() + " " + one.task();
            Duration life = Duration.between(started.getOrDefault(task, Instant.EPOCH), one.time());
            if (one.is(EventType.STARTED)) {
                started.put(task, one.time());
            } else if (one.is(EventType.EXIT)
                    && isFailure(one)
                    && (life.compareTo(SHORT_LIFE) < 0 || hasLostItsStart(one))) {
                shortLives.merge(task, 1, Integer::sum);
            }
        }
        return shortLives.values().stream().anyMatch(times -> times >= SHORT_LIVES)
                || firstNotRestarted().stream().anyMatch(one -> one.is(EventType.UNRECOVERABLE));
    }

    /** Nomad keeps ten events of a task, which three lives can exceed. Then the other two decide. */
    private static boolean hasLostItsStart(TaskEvent exit) {
        TaskState state = exit.allocation().taskStates().get(exit.task());
        return state != null && state.events().indexOf(exit.event()) == 0;
    }

    /** How long a task ran each time that it started, and then ended by itself or was restarted by its template or its check. */
    public List<Duration> interruptedRuns(String task) {
        Map<String, Instant> started = new HashMap<>();
        List<Duration> runs = new ArrayList<>();
        for (TaskEvent one : all.stream().filter(any -> any.task().equals(task)).toList()) {
            if (one.is(EventType.STARTED)) {
                started.put(one.allocation().id(), one.time());
            } else if (isFailure(one) || one.is(EventType.RESTART_SIGNALED)) {
                Instant start = started.remove(one.allocation().id());
                if (start != null) {
                    runs.add(Duration.between(start, one.time()));
                }
            }
        }
        return runs;
    }

    public Optional<TaskEvent> firstNotRestarted() {
        return of(EventType.NOT_RESTARTING).filter(one -> !isDone(one)).findFirst();
    }

    /** Whether the task is one that should end, or was on a client that Nomad has given up. */
    private boolean isDone(TaskEvent one) {
        return ((group.isBatch() || !isLasting(one)) && !one.is(EventType.FAILED_EXIT))
                || one.allocation().desiredDescription().contains("node is down");
    }
}
