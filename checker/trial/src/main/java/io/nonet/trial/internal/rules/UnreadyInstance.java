package io.nonet.trial.internal.rules;

import io.nonet.trial.internal.facts.ServiceFacts;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.Phrases;
import java.time.Duration;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: a new instance has failed its requests
 * for longer than an outage may last.
 */
final class UnreadyInstance implements Rule<ServiceFacts> {
    @Override
    public void check(ServiceFacts service, Report report) {
        if (service.wasUnreadyTooLong()) {
            Duration time = service.unready.orElseThrow();
            String text = service.probe + ": a new instance failed its requests for " + Phrases.seconds(time);
            report.add(FindingType.FAILED_REQUESTS.finding(text, time));
        }
    }
}
