package io.nonet.trial.internal.rules;

import io.nonet.trial.internal.advice.ServiceAdvice;
import io.nonet.trial.internal.facts.Symptoms;
import io.nonet.trial.internal.finding.AdviceKind;
import io.nonet.trial.internal.round.Group;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: an update has stopped old instances
 * too early, and another instance could have gone on serving.
 */
final class ParallelUpdate implements Rule.OfSettings<Symptoms> {
    @Override
    public void check(Symptoms symptoms, Report report) {
        Group group = symptoms.group();
        boolean helps =
                group.isSystem() ? group.hasDeployments() : symptoms.instances() > 1 && !report.has(NoCanary.class);
        if (symptoms.wasDownInUpdate() && group.block().update().stopsEarly() && helps) {
            String why = "Replace one instance at a time, and wait until it is healthy.";
            report.advise(
                    group, AdviceKind.SERIAL_UPDATE, why, ServiceAdvice.settings("update", NoCanary.oneAtATime(group)));
        }
    }
}
