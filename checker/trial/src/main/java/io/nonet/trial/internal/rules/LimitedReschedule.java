package io.nonet.trial.internal.rules;

import io.nonet.trial.internal.advice.RestartAdvice;
import io.nonet.trial.internal.facts.Symptom;
import io.nonet.trial.internal.facts.Symptoms;
import io.nonet.trial.internal.finding.AdviceKind;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: the job did not come back, and Nomad
 * replaces its allocations only so often.
 */
final class LimitedReschedule implements Rule.OfSettings<Symptoms> {
    @Override
    public void check(Symptoms symptoms, Report report) {
        boolean isUnlimited =
                symptoms.group().block().reschedule().isUnlimited().orElse(true);
        if (symptoms.have(Symptom.NOT_RECOVERED) && !isUnlimited) {
            String why =
                    "Let Nomad reschedule without a limit. It gave up on a failed allocation and did not replace it.";
            report.advise(symptoms.group(), AdviceKind.UNLIMITED_RESCHEDULE, why, RestartAdvice.WITHOUT_LIMIT);
        }
    }
}
