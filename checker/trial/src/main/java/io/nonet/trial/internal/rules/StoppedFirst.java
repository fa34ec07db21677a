package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.STOPPED_FIRST;

import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.trial.internal.advice.ShutdownDelay;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.facts.ServiceFacts;
import io.nonet.trial.internal.facts.StopSignal;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.Requests;
import io.nonet.trial.internal.round.ServiceProbe;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: requests to an instance failed before
 * the task with their service got its stop signal, and after another task had got its own.
 */
final class StoppedFirst implements Rule.OfSettings<GroupFacts> {
    /** Signals that are closer were sent together. */
    private static final Duration APART = Duration.ofMillis(200);

    @Override
    public void check(GroupFacts facts, Report report) {
        if (!facts.hasSuffered() || !facts.impact.stopsInstances() || facts.instances < 2) {
            return;
        }
        List<StopSignal> signals = StopSignal.of(facts.round, facts.seen);
        facts.services.stream()
                .flatMap(service -> ServiceProbe.asked(facts.group, List.of(service.probe)).stream()
                        .flatMap(block ->
                                signals.stream().filter(own -> block.task().equals(Optional.of(own.task()))))
                        .flatMap(own -> signals.stream().map(first -> new StopOrder(facts.group, service, first, own))))
                .filter(StopOrder::explains)
                .findFirst()
                .ifPresent(order -> order.addTo(report));
    }

    /** @param own the signal of the task that has the service */
    private record StopOrder(Group group, ServiceFacts service, StopSignal first, StopSignal own) {
        boolean explains() {
            return first.allocation().equals(own.allocation())
                    && group.lastingTasks().contains(first.task())
                    && !first.task().equals(own.task())
                    && (waitsForFirst()
                            || group.shutdownDelay(first.task()).compareTo(group.shutdownDelay(own.task())) < 0)
                    && service.failed.stream()
                            .filter(request -> request.target().startsWith(own.client() + " "))
                            .map(Requests::end)
                            .anyMatch(end -> end >= first.nanos() && end < own.nanos() - APART.toNanos());
        }

        /** Whether Nomad removes the service only when the other task has ended, so that no delay of a task helps. */
        private boolean waitsForFirst() {
            return group.task(first.task()).filter(TaskBlock::isLeader).isPresent()
                    || group.task(own.task()).filter(TaskBlock::isSidecar).isPresent();
        }

        void addTo(Report report) {
            String text = "Nomad stopped task " + first.task() + " of " + group + " "
                    + Phrases.seconds(Duration.ofNanos(own.nanos() - first.nanos())) + " before task " + own.task()
                    + ", which has service " + service.probe.service() + ", and requests failed in between. ";
            String why = waitsForFirst()
                    ? "It stops a leader first and sidecars last, and removes the service of a task only in that task's turn."
                    : "The shutdown_delay of a task holds for no other.";
            report.add(STOPPED_FIRST, text + why);
            report.supersedesAdviceOf(CutOff.class, NoShutdownDelay.class);
            if (!waitsForFirst()) {
                report.advise(ShutdownDelay.ofHelper(group, first.task(), group.shutdownDelay(own.task())));
            }
        }
    }
}
