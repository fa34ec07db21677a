package io.nonet.trial.internal.rules;

import io.nonet.trial.internal.advice.ServiceAdvice;
import io.nonet.trial.internal.facts.Symptom;
import io.nonet.trial.internal.facts.Symptoms;
import io.nonet.trial.internal.round.DisturbanceEffect;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: all instances ran on the client that
 * was disturbed.
 */
final class OneClient implements Rule.OfSettings<Symptoms> {
    @Override
    public void check(Symptoms symptoms, Report report) {
        if (symptoms.impact().has(DisturbanceEffect.HITS_CLIENT)
                && symptoms.lackedASpread("unique")
                && symptoms.have(Symptom.ON_ONE_CLIENT)) {
            report.advise(ServiceAdvice.spread(
                    symptoms.group(), "${node.unique.name}", "clients", "on the client that was disturbed"));
        }
    }
}
