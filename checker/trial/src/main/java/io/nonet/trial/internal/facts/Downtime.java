package io.nonet.trial.internal.facts;

import static java.util.Objects.requireNonNullElse;

import io.nonet.jobs.internal.model.EventType;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Span;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Explains the downtime of a service that has a single instance. The events of its tasks divide that time into parts, such as the restart delay. */
public final class Downtime {
    /** A part is worth a word from here on. */
    private static final Duration TO_NAME = Duration.ofMillis(500);

    public enum Part {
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

    public final GroupFacts owner;
    public final Span down;

    /** Whether it had to wait for a client that Nonet kept away. */
    public final boolean waitedForItsClient;

    /** When each part began, on the timeline. */
    private final NavigableMap<Long, Part> begins = new TreeMap<>();

    private final Set<String> restarted = new TreeSet<>();

    private Downtime(GroupFacts owner, Span down) {
        this.owner = owner;
        this.down = down;
        waitedForItsClient = owner.impact.has(DisturbanceEffect.TAKES_CLIENT_AWAY)
                && !owner.seen.after().isEmpty()
                && GroupRecord.clients(owner.seen.after()).equals(GroupRecord.clients(owner.seen.before()));
        begins.put(Long.MIN_VALUE, first());
        long newest = 0;
        for (TaskEvent one : owner.events.all()) {
            // Once its replacement is set up, what becomes of an instance explains nothing.
            if (one.event().time() != null
                    && owner.events.isLasting(one)
                    && one.allocation().createIndex() >= newest) {
                newest = one.is(EventType.TASK_SETUP) ? one.allocation().createIndex() : newest;
                add(one, owner.round.nanos(one));
            }
        }
    }

    /** Empty unless the group's only instance was down, came back, and has events that tell why. */
    public static List<Downtime> of(GroupFacts facts) {
        boolean cameBack = facts.isSingle && facts.seen.hasHealthy() && !facts.seen.wasSpared();
        if (!cameBack
                || facts.impact.kind() == Kind.OUTAGE
                || facts.impact.has(DisturbanceEffect.BREAKS_RELEASE)
                || facts.round.record.timeZero().isEmpty()) {
            return List.of();
        }
        return facts.round.record.downtime(facts.seen).stream()
                .map(down -> new Downtime(facts, down))
                .filter(found -> found.begins.containsValue(Part.STARTING)
                        && !found.named().isEmpty())
                .toList();
    }

    private Part first() {
        if (owner.impact.stopsInstances()) {
            return owner.group.shutdownDelay().isZero() ? Part.OTHER : Part.SHUTDOWN_DELAY;
        }
        if (owner.impact.has(DisturbanceEffect.TAKES_CLIENT_AWAY)) {
            return waitedForItsClient ? Part.CLIENT_AWAY : Part.HEARTBEAT;
        }
        return Part.OTHER;
    }

    private void add(TaskEvent one, long at) {
        if (one.is(EventType.TASK_SETUP)) {
            begins.put(at, Part.PREPARING);
        } else if (begins.lastEntry().getValue() == Part.RESCHEDULE_DELAY) {
            // The tasks beside one that has failed are stopped while Nomad already waits.
            return;
        } else if (one.is(EventType.KILLING)) {
            begins.put(at, Part.SHUTDOWN_DELAY);
            begins.put(at + owner.group.shutdownDelay(one.task()).toNanos(), Part.STOPPING);
        } else if (one.is(EventType.RESTART_SIGNALED)) {
            begins.put(at, Part.STOPPING);
        } else if (one.is(EventType.EXIT) || one.is(EventType.KILLED)) {
            begins.put(at, waitedForItsClient ? Part.CLIENT_AWAY : Part.PREPARING);
        } else if (one.is(EventType.NOT_RESTARTING)) {
            begins.put(at, Part.RESCHEDULE_DELAY);
        } else if (one.is(EventType.RESTARTING)) {
            // Once its attempts are used up, a task waits for the end of their interval instead.
            if (!one.is(EventType.ATTEMPTS_USED_UP)) {
                restarted.add(one.task());
            }
            begins.put(at, Part.RESTART_DELAY);
            begins.put(at + EventType.startDelay(one.event()).toNanos(), Part.PREPARING);
        } else if (one.is(EventType.STARTED)) {
            begins.put(at, Part.STARTING);
        }
    }

    public Duration time(Part part) {
        long nanos = 0;
        for (long begin : begins.keySet()) {
            long end = Math.min(down.last(), requireNonNullElse(begins.higherKey(begin), Long.MAX_VALUE));
            nanos += begins.get(begin) == part ? Math.max(0, end - Math.max(begin, down.first())) : 0;
        }
        return Duration.ofNanos(nanos);
    }

    /** The longest first. */
    public List<Part> named() {
        return EnumSet.copyOf(begins.values()).stream()
                .filter(part -> part == Part.CLIENT_AWAY
                        || (part != Part.OTHER && time(part).compareTo(TO_NAME) >= 0))
                .sorted(Comparator.comparing(this::time).reversed())
                .toList();
    }

    /** The tasks that have waited for their {@code restart.delay}. */
    public List<String> restarted() {
        return List.copyOf(restarted);
    }
}
