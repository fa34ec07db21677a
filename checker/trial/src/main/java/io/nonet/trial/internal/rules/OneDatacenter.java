package io.nonet.trial.internal.rules;

import io.nonet.trial.internal.advice.ServiceAdvice;
import io.nonet.trial.internal.facts.Symptoms;
import io.nonet.trial.internal.round.DisturbanceEffect;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: all instances ran in the datacenter
 * that was lost.
 */
final class OneDatacenter implements Rule.OfSettings<Symptoms> {
    @Override
    public void check(Symptoms symptoms, Report report) {
        if (symptoms.impact().has(DisturbanceEffect.HITS_DATACENTER) && symptoms.lackedASpread("datacenter")) {
            report.advise(ServiceAdvice.spread(
                    symptoms.group(), "${node.datacenter}", "datacenters", "in the one that was lost"));
        }
    }
}
