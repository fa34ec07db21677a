package io.nonet.trial.internal.rules;

import io.nonet.observe.Finding;
import io.nonet.trial.internal.facts.ServiceFacts;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.Limits;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.Requests;
import java.time.Duration;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: no request got an answer for too long.
 * Rules that find an outage without requests get their finding here, too.
 */
final class Outage implements Rule<ServiceFacts> {
    @Override
    public void check(ServiceFacts service, Report report) {
        if (service.wasSilentTooLong) {
            addIfTooLong(service.requests, service.tolerance.limits, report);
            report.supersedes(UnreadyInstance.class);
        }
    }

    static void addIfTooLong(Requests requests, Limits limits, Report report) {
        if (requests.wasDownTooLong(limits)) {
            Duration time = requests.silence();
            report.add(of(requests.probe() + ": no request got an answer for " + Phrases.seconds(time), time, limits));
        }
    }

    /** One that {@code --max-outage} can accept. */
    static Finding of(String text, Duration time, Limits limits) {
        return of(text + limits.tooLong(), time);
    }

    static Finding of(String text, Duration time) {
        return FindingType.OUTAGE.finding(text, time);
    }
}
