package io.nonet.observe;

import io.nonet.observe.Observation.Fault;
import io.nonet.observe.Observation.LeaderChanged;
import io.nonet.observe.Observation.RunFinished;
import java.util.List;
import java.util.Optional;

/**
 * An immutable list of observations, oldest first, with methods to filter it.
 *
 * @param all all observations, in the order in which they were recorded
 */
public record Observations(List<TimedObservation<?>> all) {
    public Observations {
        all = List.copyOf(all);
    }

    /** The observations of one type, with their times. */
    public <T extends Observation> List<TimedObservation<T>> ofType(Class<T> type) {
        return all.stream()
                .filter(seen -> type.isInstance(seen.observation()))
                .map(seen -> new TimedObservation<>(seen.time(), seen.nanos(), type.cast(seen.observation())))
                .toList();
    }

    /** The observations of one type, without their times. */
    public <T extends Observation> List<T> values(Class<T> type) {
        return ofType(type).stream().map(TimedObservation::observation).toList();
    }

    /** The observations from {@code fromNanos} to {@code toNanos} after the start of the run, both included. */
    public Observations between(long fromNanos, long toNanos) {
        return new Observations(all.stream()
                .filter(seen -> seen.nanos() >= fromNanos && seen.nanos() <= toNanos)
                .toList());
    }

    /** The stages of one fault; empty if there is none with this id. */
    public List<TimedObservation<Fault>> fault(String id) {
        return ofType(Fault.class).stream()
                .filter(seen -> seen.observation().id().equals(id))
                .toList();
    }

    /** The changes of leader in one system, in order. */
    public List<TimedObservation<LeaderChanged>> leaders(ClusterSystem system) {
        return ofType(LeaderChanged.class).stream()
                .filter(seen -> seen.observation().system() == system)
                .toList();
    }

    /** The end of the run; empty if it is still running or the harness was killed. */
    public Optional<RunFinished> finished() {
        return values(RunFinished.class).stream().reduce((earlier, later) -> later);
    }
}
