package io.nonet.trial.internal.facts;

import io.nonet.jobs.internal.model.EventType;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.GroupRecord;
import java.time.Duration;
import java.util.List;

/**
 * The moment and the signal with which Nomad told a task to stop.
 *
 * @param nanos on the timeline
 * @param toStop how long the task had from then on; zero if it did not end in that time
 */
public record StopSignal(String client, String allocation, String task, long nanos, Duration toStop) {

    /** Returns the stop signals of a group in a round. */
    public static List<StopSignal> of(RoundFacts round, GroupRecord seen) {
        Group group = seen.group();
        List<String> killed = round.events(seen).killedAfterTimeout();
        return round.events(seen)
                .of(EventType.KILLING)
                .filter(one ->
                        one.event().time() != null && round.record.timeZero().isPresent())
                .map(one -> new StopSignal(
                        one.allocation().nodeName(),
                        one.allocation().id(),
                        one.task(),
                        round.nanos(one) + group.shutdownDelay(one.task()).toNanos(),
                        killed.contains(one.task()) ? Duration.ZERO : group.killTimeout(one.task())))
                .toList();
    }
}
