package io.nonet.trial.internal.rules;

import io.nonet.trial.internal.facts.ObservationFacts;
import io.nonet.trial.internal.facts.ServiceFacts;
import io.nonet.trial.internal.round.JobObservation.WithoutConsul;
import io.nonet.trial.internal.round.Requests;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: requests failed while Consul was down.
 * Later ones do not count: when it returns, it lists no instance until their checks have run.
 */
final class NeedsConsul implements Rule<ObservationFacts> {
    @Override
    public void check(ObservationFacts facts, Report report) {
        if (facts.observation() instanceof WithoutConsul time) {
            for (ServiceFacts service : facts.job().services) {
                Requests requests = service.requests.within(time.from(), time.to());
                if (!requests.failed().isEmpty()) {
                    FailedRequests.add(requests, report);
                }
                Outage.addIfTooLong(requests, facts.job().limits, report);
            }
        }
    }
}
