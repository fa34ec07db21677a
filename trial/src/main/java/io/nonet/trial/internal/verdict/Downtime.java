package io.nonet.trial.internal.verdict;

import static java.util.Objects.requireNonNullElse;

import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.TaskState.Event;
import io.nonet.jobs.internal.model.CheckBlock;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.observe.Observation.JobTried.Advice;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.internal.FindingType;
import io.nonet.trial.internal.round.Findings;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.RoundRecord;
import io.nonet.trial.internal.round.Span;
import io.nonet.trial.internal.round.Trait;
import io.nonet.trial.internal.verdict.TaskEvents.Happened;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Why a single instance was down for as long as it was: the events of its tasks divide that time into phases. */
final class Downtime {
    /** A phase is worth a word from here on. */
    private static final Duration TO_NAME = Duration.ofMillis(500);
    /** And worth a change of the file. */
    private static final Duration TO_MEND = Duration.ofMillis(2500);

    private static final Duration SHORT_INTERVAL = Duration.ofSeconds(2);

    /** Nomad refuses a shorter delay. */
    private static final Duration SHORTEST_RESCHEDULE = Duration.ofSeconds(5);

    private enum Phase {
        SHUTDOWN_DELAY,
        STOPPING,
        HEARTBEAT,
        CLIENT_AWAY,
        RESTART_DELAY,
        RESCHEDULE_DELAY,
        PREPARING,
        STARTING,
        OTHER
    }

    private final GroupRecord seen;
    private final Group group;
    private final Span down;
    private final TaskEvents events;
    /** Whether it had to wait for a client that Nonet kept away. */
    private final boolean waitedForItsClient;

    private final boolean lackedAService;
    private final Map<Phase, Duration> phases = new EnumMap<>(Phase.class);
    private final Set<String> restarted = new TreeSet<>();

    private Downtime(RoundRecord round, GroupRecord seen, Span down, Instant timeZero, boolean lackedAService) {
        this.lackedAService = lackedAService;
        this.seen = seen;
        this.group = seen.group();
        this.down = down;
        this.events = TaskEvents.of(seen);
        this.waitedForItsClient = round.impact().has(Trait.TAKES_CLIENT_AWAY)
                && !seen.after().isEmpty()
                && clients(seen.after()).equals(clients(seen.before()));
        NavigableMap<Long, Phase> begins = begins(round.impact(), timeZero);
        begins.forEach((begin, phase) -> {
            long end = Math.min(down.last(), requireNonNullElse(begins.higherKey(begin), Long.MAX_VALUE));
            long from = Math.max(begin, down.first());
            phases.merge(phase, Duration.ofNanos(end > from ? end - from : 0), Duration::plus);
        });
    }

    /**
     * Empty unless the group was down, came back, and its tasks have events that tell why.
     *
     * @param lackedAService whether one that it needs was down, too
     */
    static Optional<Downtime> of(RoundRecord round, GroupRecord seen, boolean lackedAService) {
        return round.downtime(seen)
                .filter(any ->
                        seen.hasHealthy() && !seen.wasSpared() && round.impact().kind() != Kind.OUTAGE)
                .flatMap(down -> round.timeZero().map(zero -> new Downtime(round, seen, down, zero, lackedAService)))
                .filter(found -> found.phases.containsKey(Phase.STARTING)
                        && !found.named().isEmpty());
    }

    private static Set<String> clients(List<Allocation> allocations) {
        return allocations.stream().map(Allocation::nodeName).collect(Collectors.toSet());
    }

    /** When each phase began, on the timeline. */
    private NavigableMap<Long, Phase> begins(Impact impact, Instant timeZero) {
        NavigableMap<Long, Phase> begins = new TreeMap<>();
        Phase between = waitedForItsClient ? Phase.CLIENT_AWAY : Phase.OTHER;
        if (impact.stopsInstances()) {
            begins.put(Long.MIN_VALUE, group.shutdownDelay().isZero() ? Phase.OTHER : Phase.SHUTDOWN_DELAY);
        } else {
            begins.put(
                    Long.MIN_VALUE,
                    !waitedForItsClient && impact.has(Trait.TAKES_CLIENT_AWAY) ? Phase.HEARTBEAT : between);
        }
        long newest = 0;
        for (Happened one : events.all()) {
            Event event = one.event();
            // Once its replacement is set up, what becomes of an instance explains nothing.
            if (event.time() == null
                    || !group.lastingTasks().contains(one.task())
                    || one.allocation().createIndex() < newest) {
                continue;
            }
            long at = Duration.between(timeZero, event.time()).toNanos();
            // The tasks beside one that has failed are stopped while Nomad already waits.
            boolean hasFailed = begins.lastEntry().getValue() == Phase.RESCHEDULE_DELAY;
            switch (hasFailed && !event.type().equals("Task Setup") ? "" : event.type()) {
                case "Killing" -> {
                    begins.put(at, Phase.SHUTDOWN_DELAY);
                    begins.put(at + group.shutdownDelay(one.task()).toNanos(), Phase.STOPPING);
                }
                case "Restart Signaled" -> begins.put(at, Phase.STOPPING);
                case "Terminated", "Killed" -> begins.put(at, waitedForItsClient ? Phase.CLIENT_AWAY : Phase.PREPARING);
                case "Not Restarting" -> begins.put(at, Phase.RESCHEDULE_DELAY);
                case "Restarting" -> {
                    // Once its attempts are used up, a task waits for the end of their interval instead.
                    if (!event.details().getOrDefault("restart_reason", "").contains("Exceeded")) {
                        restarted.add(one.task());
                    }
                    begins.put(at, Phase.RESTART_DELAY);
                    begins.put(at + Long.parseLong(event.details().getOrDefault("start_delay", "0")), Phase.PREPARING);
                }
                case "Task Setup" -> {
                    newest = one.allocation().createIndex();
                    begins.put(at, Phase.PREPARING);
                }
                case "Started" -> begins.put(at, Phase.STARTING);
                default -> {}
            }
        }
        return begins;
    }

    private Duration of(Phase phase) {
        return phases.getOrDefault(phase, Duration.ZERO);
    }

    /** The longest first. */
    private List<Phase> named() {
        return phases.keySet().stream()
                .filter(phase -> phase == Phase.CLIENT_AWAY
                        || (phase != Phase.OTHER && of(phase).compareTo(TO_NAME) >= 0))
                .sorted(Comparator.comparing((Phase phase) -> of(phase)).reversed())
                .toList();
    }

    Finding note() {
        return FindingType.DOWNTIME.finding(
                "The outage of " + group + " had "
                        + named().stream()
                                .map(phase -> Phrases.seconds(of(phase)) + " in which " + words(phase))
                                .collect(Collectors.joining("; "))
                        + ".",
                down.longest());
    }

    private String words(Phase phase) {
        return switch (phase) {
            case SHUTDOWN_DELAY -> "it ran on without being listed (shutdown_delay)";
            case STOPPING ->
                events.killedAfterTimeout().isEmpty()
                        ? "its program stopped"
                        : "Nomad waited in vain for it to stop (kill_timeout)";
            case HEARTBEAT ->
                "Nomad's servers waited for its client's heartbeat (their min_heartbeat_ttl and heartbeat_grace, which no job can change; by default 10 to 30 s)";
            case CLIENT_AWAY ->
                "it waited for " + Phrases.some(clients(seen.after()))
                        + ", which in reality lasts as long as that client is away";
            case RESTART_DELAY ->
                "Nomad waited before it restarted the task (restart.delay, which is 15 s unless the file sets it, and up to a quarter more)";
            case RESCHEDULE_DELAY ->
                "Nomad waited before it replaced the instance (reschedule.delay, which is 30 s unless the file sets it)";
            case PREPARING -> "Nomad cleaned up and prepared the task";
            case STARTING ->
                lackedAService
                        ? "its program started, and may have waited for a service that it needs"
                        : slowestCheck()
                                .map(check -> "its program started and waited for its check (interval, "
                                        + Phrases.seconds(check.interval()) + ")")
                                .orElse("its program started");
            case OTHER -> "something else happened";
        };
    }

    private Optional<CheckBlock> slowestCheck() {
        return group.services().stream()
                .flatMap(service -> service.checks().stream())
                .max(Comparator.comparing(CheckBlock::interval));
    }

    /**
     * What shortens the long phases. Nothing does while it depends on its client.
     *
     * @param mayHaveTwin whether it is advised a second instance, beside which a delay helps
     */
    List<Advice> advice(boolean mayHaveTwin) {
        if (waitedForItsClient) {
            return List.of();
        }
        List<Advice> advice = new ArrayList<>();
        if (of(Phase.RESCHEDULE_DELAY).compareTo(SHORTEST_RESCHEDULE.plus(TO_MEND)) >= 0) {
            advice.add(change(
                    "reschedule",
                    "Replace a failed instance as soon as Nomad allows. It waited "
                            + Phrases.seconds(of(Phase.RESCHEDULE_DELAY)) + ".",
                    "reschedule {\n  delay = \"" + SHORTEST_RESCHEDULE.toSeconds() + "s\"\n}"));
        }
        if (isLong(Phase.RESTART_DELAY)) {
            restarted.forEach(task -> advice.add(change(
                    "restart",
                    "Restart the task at once. It waited " + Phrases.seconds(of(Phase.RESTART_DELAY))
                            + ". A task that fails again and again then uses up its attempts sooner.",
                    inTask(task, "restart {\n  delay = \"1s\"\n}"))));
        }
        if (isLong(Phase.SHUTDOWN_DELAY)
                && !mayHaveTwin
                && group.block().update().canary().orElse(0) == 0) {
            advice.add(change(
                    "shutdown_delay",
                    "Stop the only instance at once. While it waits, callers do not find it, and its replacement cannot start.",
                    noDelay()));
        }
        if (isLong(Phase.STARTING) && !lackedAService) {
            group.services().forEach(service -> service.checks().stream()
                    .filter(check -> check.interval().compareTo(SHORT_INTERVAL.multipliedBy(2)) > 0)
                    .forEach(check -> advice.add(shorterInterval(service, check))));
        }
        return advice;
    }

    /** Wherever the file has one. */
    private String noDelay() {
        String line = "shutdown_delay = \"0s\"";
        return Stream.concat(
                        Stream.of(line)
                                .filter(any -> !group.block().shutdownDelay().isZero()),
                        group.block().tasks().stream()
                                .filter(task -> !task.shutdownDelay().isZero())
                                .map(task -> inTask(task.name(), line)))
                .collect(Collectors.joining("\n"));
    }

    private boolean isLong(Phase phase) {
        return of(phase).compareTo(TO_MEND) >= 0;
    }

    private Advice shorterInterval(ServiceBlock service, CheckBlock check) {
        String lines = "service {\n  name = \"%s\"\n  check {\n    type     = \"%s\"\n    interval = \"%ds\"\n  }\n}"
                .formatted(service.name(), check.type(), SHORT_INTERVAL.toSeconds());
        return new Advice(
                "interval",
                "Check more often. Callers find a new instance only when its check has passed, up to "
                        + Phrases.seconds(check.interval()) + " after it is ready.",
                inGroup(service.task().map(task -> inTask(task, lines)).orElse(lines)),
                Findings.location(check.origin()));
    }

    private Advice change(String stanza, String why, String lines) {
        return new Advice(stanza, why, inGroup(lines), Findings.location(group.origin()));
    }

    private String inGroup(String lines) {
        return "group \"" + group.name() + "\" {\n" + lines.indent(2) + "}";
    }

    private static String inTask(String task, String lines) {
        return "task \"" + task + "\" {\n" + lines.indent(2) + "}";
    }
}
