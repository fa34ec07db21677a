package io.nonet.trial.internal.rules;

import io.nonet.trial.internal.advice.ServiceAdvice;
import io.nonet.trial.internal.facts.Symptoms;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: a service has no check, so a new
 * instance gets requests before it can answer.
 */
final class NoCheck implements Rule.OfSettings<Symptoms> {
    @Override
    public void check(Symptoms symptoms, Report report) {
        if (symptoms.failedInHandover()) {
            ServiceAdvice.check(symptoms.group(), symptoms.probes()).ifPresent(report::advise);
        }
    }
}
