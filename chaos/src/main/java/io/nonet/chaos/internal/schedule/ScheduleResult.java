package io.nonet.chaos.internal.schedule;

import static java.util.Objects.requireNonNull;

import io.nonet.chaos.internal.schedule.ScheduleEvent.What;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The result of running a schedule.
 *
 * @param events all events of its faults, in order
 * @param leftovers what could not be healed or verified at the end; empty if there is no problem
 * @param unready why the cluster was not ready again in time; empty if it was
 * @param recovery how long it took until the cluster was ready again, or until the time limit
 * @param interrupted whether the run was stopped early
 */
public record ScheduleResult(
        Schedule schedule,
        List<ScheduleEvent> events,
        List<String> leftovers,
        List<String> unready,
        Duration recovery,
        boolean interrupted) {
    public ScheduleResult {
        requireNonNull(schedule, "schedule");
        events = List.copyOf(events);
        leftovers = List.copyOf(leftovers);
        unready = List.copyOf(unready);
        requireNonNull(recovery, "recovery");
    }

    public List<ScheduleEvent> events(What what) {
        return events.stream().filter(event -> event.what() == what).toList();
    }

    /** The number of faults that were not reached, because the run was interrupted. */
    public int notReached() {
        return schedule.entries().size()
                - events(What.INJECTED).size()
                - events(What.NOT_INJECTED).size();
    }

    /** All failures, the most serious first; empty if the run succeeded. */
    public List<Failure> failures() {
        return Arrays.stream(Failure.values())
                .filter(failure -> switch (failure) {
                    case NOT_HEALED ->
                        !leftovers.isEmpty() || !events(What.NOT_HEALED).isEmpty();
                    case NOT_READY -> !unready.isEmpty();
                    case VACUOUS -> !events(What.VACUOUS).isEmpty();
                    case NOT_INJECTED -> !events(What.NOT_INJECTED).isEmpty();
                })
                .toList();
    }

    /** The most serious failure; empty if the run succeeded. */
    public Optional<Failure> failure() {
        return failures().stream().findFirst();
    }

    /** The kinds of failures, the most serious first. */
    public enum Failure {
        /** A fault could not be healed, or this could not be verified. */
        NOT_HEALED,
        /** The cluster was not ready again in time. */
        NOT_READY,
        /** An injected fault had no visible effect. */
        VACUOUS,
        /** A fault could not be injected. */
        NOT_INJECTED
    }
}
