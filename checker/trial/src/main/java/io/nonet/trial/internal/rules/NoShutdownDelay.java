package io.nonet.trial.internal.rules;

import io.nonet.trial.internal.advice.ShutdownDelay;
import io.nonet.trial.internal.facts.Symptom;
import io.nonet.trial.internal.facts.Symptoms;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: instances stop at the moment at which
 * their service is removed.
 */
final class NoShutdownDelay implements Rule.OfSettings<Symptoms> {
    @Override
    public void check(Symptoms symptoms, Report report) {
        if (symptoms.failedInHandover() && !symptoms.have(Symptom.ONE_WRITER)) {
            String why = "Keep tasks running for a while after Nomad removes their service. Requests failed"
                    + " because callers still used the addresses of stopped instances.";
            ShutdownDelay.whereLacking(symptoms.group(), symptoms.probes(), why).ifPresent(report::advise);
        }
    }
}
