package io.nonet.export.internal;

import io.nonet.observe.Observation.AllocationChanged;
import io.nonet.observe.TimedObservation;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The states that a recorded cluster went through. It reads the history once, since a record may have thousands of steps that ask. */
final class StateHistory {
    private final ClusterState first = new ClusterState();
    private final NavigableMap<Instant, ClusterState> states = new TreeMap<>();

    /** The times at which a change of the agents left it less than whole. */
    private final NavigableSet<Instant> broken = new TreeSet<>();

    /** @param history in the order of time */
    StateHistory(List<TimedObservation<?>> history) {
        ClusterState state = first;
        for (TimedObservation<?> seen : history) {
            state = state.after(seen);
            states.put(seen.time(), state);
        }
        history.stream()
                .filter(seen -> !(seen.observation() instanceof AllocationChanged)
                        && !at(seen.time()).isWhole())
                .forEach(seen -> broken.add(seen.time()));
    }

    ClusterState at(Instant time) {
        Map.Entry<Instant, ClusterState> last = states.floorEntry(time);
        return last == null ? first : last.getValue();
    }

    /** Whether a change of the agents between two times left it less than whole. */
    boolean hasBeenBroken(Instant from, Instant to) {
        Instant next = broken.higher(from);
        return next != null && next.isBefore(to);
    }

    /** When it last changed between two times; the first if it did not. */
    Instant lastChange(Instant from, Instant to) {
        Instant last = states.lowerKey(to);
        return last != null && last.isAfter(from) ? last : from;
    }
}
