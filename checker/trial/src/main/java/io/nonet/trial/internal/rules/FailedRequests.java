package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.FAILED_REQUESTS;

import io.nonet.trial.internal.facts.ServiceFacts;
import io.nonet.trial.internal.round.Requests;

/** A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: requests have failed that must not. */
final class FailedRequests implements Rule<ServiceFacts> {
    @Override
    public void check(ServiceFacts service, Report report) {
        if (service.hasFailedTooOften) {
            add(service.requests, report);
            report.supersedes(UnreadyInstance.class);
        }
    }

    static void add(Requests requests, Report report) {
        String counts = requests.failed().size() + " of " + requests.all().size();
        String first = Requests.words(requests.failed().get(0));
        report.add(FAILED_REQUESTS, requests.probe() + ": " + counts + " requests failed, the first " + first);
    }
}
