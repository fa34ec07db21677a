package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.CANARY_UNUSED;
import static io.nonet.trial.internal.finding.FindingType.CANARY_USED;

import io.nonet.trial.internal.facts.ObservationFacts;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.JobObservation.CanaryRequests;
import io.nonet.trial.internal.round.Phrases;

/** A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It tells whether canaries got requests before their promotion. */
final class CanaryTraffic implements Rule<ObservationFacts> {
    @Override
    public void check(ObservationFacts facts, Report report) {
        if (facts.observation() instanceof CanaryRequests seen) {
            Group group = facts.group(seen.group());
            String way = seen.through()
                    .map(balancer -> " through " + balancer.label())
                    .orElse(" from callers that ask any healthy instance");
            String text = "Before any promotion, the "
                    + (seen.canaries() == 1 ? "canary" : seen.canaries() + " canaries") + " of " + group + " got "
                    + (seen.requests() == 0 ? "no request" : Phrases.count(seen.requests(), "request")) + way + ".";
            report.add(seen.requests() == 0 ? CANARY_UNUSED : CANARY_USED, group.origin(), text);
        }
    }
}
