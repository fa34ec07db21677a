package io.nonet.trial.internal.rules;

import io.nonet.trial.internal.facts.ServiceFacts;
import io.nonet.trial.internal.facts.SightingFacts;
import io.nonet.trial.internal.round.Requests;
import io.nonet.trial.internal.round.Sighting.WithoutConsul;

/** Requests failed while Consul was down. Later ones do not count: when it returns, it lists no instance until their checks have run. */
final class NeedsConsul implements Rule<SightingFacts> {
    @Override
    public void check(SightingFacts facts, Report report) {
        if (facts.sighting() instanceof WithoutConsul time) {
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
