package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.NOT_BACK;

import io.nonet.trial.internal.facts.ServiceFacts;

/** A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: requests still fail at the end. */
final class NotBack implements Rule<ServiceFacts> {
    @Override
    public void check(ServiceFacts service, Report report) {
        service.traffic.stillFailing().ifPresent(words -> {
            report.add(NOT_BACK, "Requests do not succeed again. " + words);
            report.supersedes(UnreadyInstance.class);
        });
    }
}
