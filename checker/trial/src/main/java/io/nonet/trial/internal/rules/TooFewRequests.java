package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.NOT_SHOWN;

import io.nonet.trial.internal.facts.ServiceFacts;
import io.nonet.trial.internal.facts.SlowAnswers;
import io.nonet.trial.internal.facts.StopSignal;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Phrases;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: too few requests of a slow service
 * were under way to show that a stop cuts none off.
 *
 * <p>That is so if an instance had fewer than three in flight. A drain or an update still passes if the {@code shutdown_delay} is longer
 * than a response takes, or if each instance was seen to finish a request after its stop signal.
 */
final class TooFewRequests implements Rule<ServiceFacts> {
    @Override
    public void check(ServiceFacts service, Report report) {
        boolean wasStopped = service.impact.stopsInstances() && service.impact.kind() != Kind.OUTAGE;
        if (!wasStopped
                || !service.traffic.isPaced()
                || !service.failed.isEmpty()
                || !service.isBack()
                || service.slow.isEmpty()) {
            return;
        }
        SlowAnswers slow = service.slow.get();
        for (GroupRecord seen : service.groups) {
            if (!seen.wasSpared() && !slow.showSafeStop(seen.group(), StopSignal.of(service.round, seen))) {
                String text = "Not shown for " + service.probe + ": a response takes " + Phrases.seconds(slow.answer())
                        + ", and an instance had only " + Phrases.count(slow.fewestUnderWay(seen.group()), "request")
                        + " under way. That is too few to tell whether a stop cuts one off."
                        + " None can be with shutdown_delay = \""
                        + slow.safeDelay().toSeconds() + "s\".";
                report.add(NOT_SHOWN, text);
            }
        }
    }
}
