package io.nonet.trial.internal.verdict;

import static java.util.Objects.requireNonNullElse;

import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.TaskState.Event;
import io.nonet.jobs.internal.model.TaskLives;
import io.nonet.jobs.internal.vault.VaultLogin;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.Phrases;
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
public final class TaskEvents {
    private static final Set<String> CANNOT_START =
            Set.of("Driver Failure", "Setup Failure", "Failed Artifact Download");

    /** No program gives up waiting so soon. */
    private static final Duration SHORT_LIFE = Duration.ofSeconds(5);

    private static final Duration TO_END_ON_A_SIGNAL = Duration.ofSeconds(2);

    /** As many as Nomad gives a task by default. */
    private static final int SHORT_LIVES = 3;

    private final Group group;
    private final List<Happened> events = new ArrayList<>();

    /**
     * An event of a task.
     *
     * @param wasAsked whether Nomad or Nonet had just told the task to end
     */
    public record Happened(Allocation allocation, String task, Event event, boolean wasAsked) {
        String subject() {
            return "task " + task + " of " + Phrases.name(allocation);
        }

        /** Whether the task has run, and so may have written why it ended. */
        public boolean isExit() {
            return event.type().equals("Terminated");
        }
    }

    /**
     * Takes the events that are new.
     *
     * @param before the allocations when the disturbance began
     * @param now the group's allocations since then, with their latest events
     */
    public TaskEvents(Group group, List<Allocation> before, List<Allocation> now) {
        this.group = group;
        Set<Event> old = before.stream()
                .flatMap(allocation -> allocation.taskStates().values().stream())
                .flatMap(state -> state.events().stream())
                .collect(Collectors.toSet());
        for (Allocation allocation : now) {
            new TreeMap<>(allocation.taskStates()).forEach((task, state) -> {
                boolean wasAsked = false;
                for (Event event : state.events()) {
                    if (!old.contains(event)) {
                        events.add(new Happened(allocation, task, event, wasAsked));
                    }
                    wasAsked = asksToEnd(event) || (wasAsked && !event.type().equals("Started"));
                }
            });
        }
        events.sort(Comparator.comparing(one -> requireNonNullElse(one.event().time(), Instant.EPOCH)));
    }

    /** Those of a round. */
    static TaskEvents of(GroupRecord seen) {
        return new TaskEvents(seen.group(), seen.before(), seen.seen());
    }

    private static boolean asksToEnd(Event event) {
        return Set.of("Killing", "Restart Signaled", "Leader Task Dead", "Sibling Task Failed", "Main Tasks Dead")
                        .contains(event.type())
                || isKill(event);
    }

    private static boolean isKill(Event event) {
        return event.type().equals("Signaling") && event.details().containsValue("SIGKILL");
    }

    /** All of them. */
    List<Happened> all() {
        return List.copyOf(events);
    }

    /** The names of the tasks that Nomad told to stop, and killed when their {@code kill_timeout} was over. */
    Set<String> killedAfterTimeout() {
        Set<String> killed = new TreeSet<>();
        Map<String, Instant> told = new HashMap<>();
        for (Happened one : events) {
            Event event = one.event();
            Instant time = requireNonNullElse(event.time(), Instant.EPOCH);
            String task = one.allocation().id() + one.task();
            if (Set.of("Killing", "Restart Signaled").contains(event.type())) {
                told.putIfAbsent(task, time);
            } else if (one.isExit()) {
                Instant since = requireNonNullElse(told.remove(task), time);
                boolean bySigkill = "9".equals(event.details().get("signal"))
                        || "137".equals(event.details().get("exit_code"));
                if (bySigkill && Duration.between(since, time).compareTo(group.killTimeout(one.task())) >= 0) {
                    killed.add(one.task());
                }
            }
        }
        return killed;
    }

    /** The restarts whose message has these words. */
    public List<Happened> restarts(String reason) {
        return events.stream()
                .filter(one -> one.event().type().equals("Restart Signaled")
                        && one.event().displayMessage().contains(reason))
                .toList();
    }

    /** Whether a task ended just after Nomad had sent it a signal that was not meant to end it. */
    boolean wasEndedBySignal(Happened end) {
        Instant time = requireNonNullElse(end.event().time(), Instant.EPOCH);
        return end.isExit()
                && events.subList(0, events.indexOf(end)).stream()
                        .anyMatch(one -> one.event().type().equals("Signaling")
                                && !isKill(one.event())
                                && one.subject().equals(end.subject())
                                && Duration.between(
                                                        requireNonNullElse(
                                                                one.event().time(), Instant.EPOCH),
                                                        time)
                                                .compareTo(TO_END_ON_A_SIGNAL)
                                        < 0);
    }

    /** The first task that ended by itself, or could not start. */
    public Optional<Happened> firstEnd() {
        return events.stream().filter(this::isEnd).findFirst();
    }

    /** By {@code processScript} in {@code taskrunner/template/template.go} of Nomad 1.6.3. */
    static boolean isOfFailedScript(Event event) {
        return event.displayMessage().matches("(?s)Template (failed to run script|ran script .* but it exited).*");
    }

    private boolean isEnd(Happened one) {
        return CANNOT_START.contains(one.event().type())
                || one.event().displayMessage().startsWith("Template failed")
                || isOfFailedScript(one.event())
                || VaultLogin.hasFailed(one.event())
                || (one.isExit() && !one.wasAsked() && !isDone(one));
    }

    /**
     * When tasks ended by themselves, could not start, or were restarted for their checks, on the timeline.
     *
     * @param zero when that began, by the clock of the events
     */
    List<Long> mishaps(Instant zero) {
        return events.stream()
                .filter(one -> isEnd(one) || TaskLives.isRestartByCheck(one.event()))
                .flatMap(one -> Stream.ofNullable(one.event().time()))
                .map(time -> Duration.between(zero, time).toNanos())
                .toList();
    }

    /** Whether a task has failed in a way that no time limit of its own explains: again and again at once, or for good at its start. */
    boolean failsWithoutWaiting() {
        Map<String, Instant> started = new HashMap<>();
        Map<String, Integer> shortLives = new HashMap<>();
        for (Happened one : events) {
            Instant time = requireNonNullElse(one.event().time(), Instant.EPOCH);
            String task = one.allocation().name() + " " + one.task();
            if (one.event().type().equals("Started")) {
                started.put(task, time);
            } else if (one.isExit()
                    && isEnd(one)
                    && Duration.between(started.getOrDefault(task, Instant.EPOCH), time)
                                    .compareTo(SHORT_LIFE)
                            < 0) {
                shortLives.merge(task, 1, Integer::sum);
            }
        }
        return shortLives.values().stream().anyMatch(times -> times >= SHORT_LIVES)
                || firstNotRestarted()
                        .filter(one -> one.event().displayMessage().contains("unrecoverable"))
                        .isPresent();
    }

    /**
     * The first task that Nonet has killed, and that then ended by itself until Nomad gave up restarting it. What follows the kill of the
     * group's next task may be due to that.
     */
    Optional<Happened> firstUnableToRestart() {
        Optional<Happened> killed = Optional.empty();
        boolean hasEndedAgain = false;
        for (Happened one : events) {
            if (isKill(one.event())) {
                killed = Optional.of(one);
                hasEndedAgain = false;
            } else if (killed.filter(kill ->
                            kill.allocation().id().equals(one.allocation().id())
                                    && kill.task().equals(one.task()))
                    .isPresent()) {
                if (hasEndedAgain && one.event().type().equals("Not Restarting")) {
                    return Optional.of(one);
                }
                hasEndedAgain |= CANNOT_START.contains(one.event().type()) || (one.isExit() && !one.wasAsked());
            }
        }
        return Optional.empty();
    }

    /** The first task that Nomad did not restart. */
    Optional<Happened> firstNotRestarted() {
        return events.stream()
                .filter(one -> one.event().type().equals("Not Restarting") && !isDone(one))
                .findFirst();
    }

    /** Whether the task is one that should end, or was on a client that Nomad has given up. */
    private boolean isDone(Happened one) {
        boolean endsByItself = group.isBatch() || !group.lastingTasks().contains(one.task());
        return (endsByItself
                        && one.event().details().getOrDefault("exit_code", "0").equals("0"))
                || one.allocation().desiredDescription().contains("node is down");
    }
}
