package io.nonet.export.internal;

import io.nonet.export.internal.Replay.Step;
import io.nonet.observe.FaultStage;
import io.nonet.observe.Observation;
import io.nonet.observe.TimedObservation;
import io.nonet.observe.internal.RecordedCommand;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Decides the pauses between the steps of an exported script that replays recorded commands. During a fault they count from the step that
 * has changed the cluster, so commands that are faster or slower in the replay do not change the fault's length.
 */
final class Pacing {
    private static final Duration IDLE = Duration.ofSeconds(10);

    /** Gossip contacts lost members every 30 s. */
    private static final Duration AFTER_HEALING = Duration.ofSeconds(30);

    /** Nomad needs a missed heartbeat and its first delay of 30 s to replace a task, which then has to start. */
    private static final Duration AFTER_OPERATION = Duration.ofSeconds(90);

    static final String RULE =
            "Pauses are cut to %d s, except during a fault, for %d s after healing, and for %d s after a restart or an operation."
                    .formatted(IDLE.toSeconds(), AFTER_HEALING.toSeconds(), AFTER_OPERATION.toSeconds());

    /** The programs that restart or operate by hand. */
    private static final Pattern OPERATES =
            Pattern.compile("\\b(sv (?!status)\\w+|p?kill|restart|leave|drain|remove-peer)\\b");

    /** Waits until this time has passed since a moment of an earlier step. */
    record Pause(Duration time, int step, Moment moment) {}

    enum Moment {
        STARTED,
        /** Its faults have their effect. */
        CONFIRMED,
        ENDED;

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private record Event(Instant time, int step, Moment moment) {
        Pause until(Instant end) {
            return new Pause(Duration.between(time, end), step, moment);
        }
    }

    private final List<Step> running = new ArrayList<>();

    /** When each active fault began, by its id, oldest first. */
    private final Map<String, Event> faults = new LinkedHashMap<>();

    private Event latest;
    private Event change;
    private Instant reactsUntil = Instant.MIN;

    Pacing(Instant start) {
        latest = new Event(start, 0, Moment.ENDED);
        change = latest;
    }

    /** Call it for each step in turn. */
    List<Pause> before(Step step) {
        Instant now = step.recorded().started();
        List<Pause> pauses = advanceTo(now);
        Event since = change;
        for (Map.Entry<String, Event> fault : faults.entrySet()) {
            if (step.healed().contains(fault.getKey())) {
                since = fault.getValue();
            }
        }
        if (!faults.isEmpty() || now.isBefore(reactsUntil)) {
            add(since.until(now), pauses);
        } else if (running.isEmpty()) {
            Instant limit = Collections.max(List.of(reactsUntil, latest.time.plus(IDLE)));
            add(latest.until(Collections.min(List.of(now, limit))), pauses);
        } else {
            add(latest.until(now), pauses);
        }
        running.add(step);
        latest = new Event(now, step.number(), Moment.STARTED);
        if (!reaction(step).isZero()) {
            change = latest;
        }
        return pauses;
    }

    /** Waits for all steps, and lets the cluster react to the last change if the user did so before its removal. */
    List<Pause> atEnd(Optional<Instant> removed) {
        List<Pause> pauses = advanceTo(Instant.MAX);
        Instant limit = faults.isEmpty() ? reactsUntil : change.time.plus(AFTER_OPERATION);
        if (removed.isPresent() && limit.isAfter(latest.time)) {
            add(change.until(Collections.min(List.of(removed.get(), limit))), pauses);
        }
        return pauses;
    }

    private static void add(Pause pause, List<Pause> pauses) {
        if (pause.time().compareTo(Duration.ofMillis(100)) >= 0) {
            pauses.remove(new Pause(Duration.ZERO, pause.step(), pause.moment()));
            pauses.add(pause);
        }
    }

    /** Returns the waits for what overlapping steps had done by then. */
    private List<Pause> advanceTo(Instant now) {
        Map<Event, Step> events =
                new TreeMap<>(Comparator.comparing(Event::time).thenComparingInt(Event::step));
        for (Step step : running) {
            Optional<Instant> confirmed = timeOf(FaultStage.PROVED, step.recorded());
            if (!step.recorded().ended().isAfter(now)) {
                events.put(new Event(step.recorded().ended(), step.number(), Moment.ENDED), step);
            } else if (step.call().lasting().isPresent()
                    && confirmed.isPresent()
                    && confirmed.get().isAfter(latest.time)
                    && confirmed.get().isBefore(now)) {
                events.put(new Event(confirmed.get(), step.number(), Moment.CONFIRMED), step);
            }
        }
        List<Pause> waits = new ArrayList<>();
        events.forEach((event, step) -> {
            pass(event, step);
            if (step.overlaps()) {
                waits.add(event.until(event.time));
            }
        });
        return waits;
    }

    private void pass(Event event, Step step) {
        latest = event;
        if (!reaction(step).isZero()) {
            change = event;
            reactsUntil = Collections.max(List.of(reactsUntil, event.time.plus(reaction(step))));
        }
        step.injected().forEach(id -> faults.putIfAbsent(id, event));
        if (event.moment == Moment.ENDED) {
            running.remove(step);
            step.healed().forEach(faults::remove);
            if (step.call().lasting().isPresent()) {
                // Another command may have healed them earlier.
                step.injected().forEach(faults::remove);
            } else if (step.healsAll()) {
                faults.values()
                        .removeIf(began -> began.time.isBefore(step.recorded().started()));
            }
        }
    }

    /** Returns for how long the cluster may react to a step; zero if it changes nothing that Nonet knows of. */
    private static Duration reaction(Step step) {
        Call call = step.call();
        if (!call.changesCluster()) {
            return OPERATES.matcher(String.join(" ", call.data().program())).find() ? AFTER_OPERATION : Duration.ZERO;
        }
        boolean isFault = !step.injected().isEmpty() && !call.invokes("restart");
        return isFault || call.invokes("heal", "healIds", "resume") ? AFTER_HEALING : AFTER_OPERATION;
    }

    /** When the last of a command's faults reached this stage. */
    static Optional<Instant> timeOf(FaultStage stage, RecordedCommand command) {
        return command.observations().ofType(Observation.Fault.class).stream()
                .filter(seen -> seen.observation().stage() == stage)
                .map(TimedObservation::time)
                .max(Comparator.naturalOrder());
    }
}
