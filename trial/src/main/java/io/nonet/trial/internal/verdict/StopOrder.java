package io.nonet.trial.internal.verdict;

import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.observe.Observation.JobTried.Advice;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.internal.FindingType;
import io.nonet.trial.internal.advice.ShutdownDelay;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.Requests;
import io.nonet.trial.internal.round.RoundRecord;
import io.nonet.trial.internal.round.RoundRecord.Traffic;
import io.nonet.trial.internal.round.ServiceProbe;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Requests to an instance failed before the task with their service got its stop signal, and after another task had got its own.
 *
 * @param first the signal of that other task
 * @param own the signal of the task that has the service
 */
record StopOrder(Group group, String service, StopSignal first, StopSignal own) {
    /** Signals that are closer were sent together. */
    private static final Duration APART = Duration.ofMillis(200);

    static Optional<StopOrder> find(RoundRecord round, GroupRecord seen) {
        List<StopSignal> signals = StopSignal.of(round, seen);
        for (Traffic some : round.trafficOf(seen.group())) {
            for (ServiceBlock service : ServiceProbe.asked(seen.group(), List.of(some.probe()))) {
                Optional<StopOrder> found = signals.stream()
                        .filter(own -> service.task().equals(Optional.of(own.task())))
                        .flatMap(own ->
                                signals.stream().map(first -> new StopOrder(seen.group(), service.name(), first, own)))
                        .filter(order -> order.explains(some.requests()))
                        .findFirst();
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        return Optional.empty();
    }

    private boolean explains(Requests requests) {
        return first.allocation().equals(own.allocation())
                && group.lastingTasks().contains(first.task())
                && !first.task().equals(own.task())
                && (waitsForFirst() || group.shutdownDelay(first.task()).compareTo(group.shutdownDelay(own.task())) < 0)
                && requests.failed().stream()
                        .filter(request -> request.target().startsWith(own.client() + " "))
                        .map(Requests::end)
                        .anyMatch(end -> end >= first.nanos() && end < own.nanos() - APART.toNanos());
    }

    /** Whether Nomad removes the service only when the other task has ended, so that no delay of a task helps. */
    private boolean waitsForFirst() {
        return group.task(first.task()).filter(TaskBlock::isLeader).isPresent()
                || group.task(own.task()).filter(TaskBlock::isSidecar).isPresent();
    }

    Finding cause() {
        return FindingType.STOPPED_FIRST.finding(
                "Nomad stopped task %s of %s %s before task %s, which has service %s, and requests failed in between. %s"
                        .formatted(
                                first.task(),
                                group,
                                Phrases.seconds(Duration.ofNanos(own.nanos() - first.nanos())),
                                own.task(),
                                service,
                                waitsForFirst()
                                        ? "It stops a leader first and sidecars last, and removes the service of a task only in that task's turn."
                                        : "The shutdown_delay of a task holds for no other."));
    }

    Optional<Advice> advice() {
        return waitsForFirst()
                ? Optional.empty()
                : Optional.of(ShutdownDelay.ofHelper(group, first.task(), group.shutdownDelay(own.task())));
    }
}
