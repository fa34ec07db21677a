package io.nonet.trial.internal.rules;

import io.nonet.observe.internal.AdviceKind;
import io.nonet.trial.internal.facts.Symptom;
import io.nonet.trial.internal.facts.Symptoms;
import io.nonet.trial.internal.round.Group;

/** An update has stopped old instances too early, and the group cannot have a canary. */
final class ParallelUpdate implements Rule.OfSettings<Symptoms> {
    @Override
    public void check(Symptoms symptoms, Report report) {
        Group group = symptoms.group();
        boolean helps = group.isSystem()
                ? group.hasDeployments()
                : !symptoms.have(Symptom.MAY_HAVE_TWIN) && symptoms.instances() > 1;
        if (symptoms.wasDownInUpdate() && group.block().update().stopsEarly() && helps) {
            String why = "Replace one instance at a time. Old instances stopped before new ones were healthy.";
            report.advise(
                    group,
                    AdviceKind.SERIAL_UPDATE,
                    why,
                    "update {\n  max_parallel = 1\n  health_check = \"checks\"\n}");
        }
    }
}
