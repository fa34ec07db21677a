package io.nonet.reports.model;

import io.nonet.observe.Observation;
import io.nonet.observe.Observation.Fault;
import io.nonet.observe.Observation.Request;
import io.nonet.observe.Observations;
import io.nonet.observe.TimedObservation;
import io.nonet.observe.internal.KeptRun;
import io.nonet.observe.internal.RecordedCommand;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** What happened to a kept cluster after its launch. It comes from many processes, so it is merged by the wall clock. */
final class WorkByHand {
    private final TimedObservation<?> first;
    private final long launchNanos;
    private final List<TypedCommand> commands = new ArrayList<>();
    private final List<TimedObservation<?>> observations = new ArrayList<>();

    /**
     * @param first the launch's first observation
     * @param launchNanos the time of its last
     */
    WorkByHand(KeptRun run, TimedObservation<?> first, long launchNanos) {
        this.first = first;
        this.launchNanos = launchNanos;
        for (RecordedCommand command : run.commands()) {
            long from = nanos(command.started());
            commands.add(new TypedCommand(
                    from,
                    Math.max(from, nanos(command.ended())),
                    TypedCommand.line(command.words()),
                    command.exitCode()));
            command.observations().all().forEach(this::add);
        }
        run.gathered().forEach(this::add);
    }

    private long nanos(Instant time) {
        return time.isBefore(first.time())
                ? launchNanos
                : Math.max(
                        launchNanos,
                        first.nanos() + Duration.between(first.time(), time).toNanos());
    }

    private void add(TimedObservation<?> seen) {
        long nanos = nanos(seen.time());
        Observation observation = seen.observation();
        if (observation instanceof Request request) {
            // Its start is by the clock of its own process.
            observation = new Request(
                    request.client(),
                    request.operation(),
                    request.target(),
                    request.key(),
                    request.value(),
                    request.outcome(),
                    Math.max(0, nanos - request.latency().toNanos()),
                    request.latency(),
                    request.error(),
                    request.freshness());
        }
        observations.add(new TimedObservation<>(seen.time(), nanos, observation));
    }

    /** True for the run of a test, which has all in its run file. */
    boolean isEmpty() {
        return observations.isEmpty();
    }

    List<TypedCommand> commands() {
        return List.copyOf(commands);
    }

    /** All observations in the order of time, with those that follow from the agents' logs. */
    List<TimedObservation<?>> with(List<LoggedHistory> histories) {
        List<TimedObservation<?>> all = new ArrayList<>(observations);
        List<TimedObservation<Fault>> faults = new Observations(observations).ofType(Fault.class);
        for (LoggedHistory history : histories) {
            history.replay(
                    faults,
                    launchNanos,
                    (nanos, change) -> all.add(
                            new TimedObservation<>(first.time().plusNanos(nanos - first.nanos()), nanos, change)));
        }
        all.sort(Comparator.comparingLong(TimedObservation::nanos));
        return all;
    }
}
