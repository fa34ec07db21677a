package io.nonet.trial.internal.rules;

import io.nonet.observe.internal.AdviceKind;
import io.nonet.trial.internal.facts.Symptom;
import io.nonet.trial.internal.facts.Symptoms;
import io.nonet.trial.internal.round.Group;

/** An update has stopped old instances too early, and one more instance would do no harm. */
final class NoCanary implements Rule.OfSettings<Symptoms> {
    @Override
    public void check(Symptoms symptoms, Report report) {
        Group group = symptoms.group();
        boolean stopsEarly = group.block().update().stopsEarly() || symptoms.instances() == 1;
        // A canary of a system job replaces the old instance.
        boolean mayGetOne = symptoms.have(Symptom.MAY_HAVE_TWIN) && !group.isSystem() && !group.hasCanary();
        if (symptoms.wasDownInUpdate() && stopsEarly && mayGetOne) {
            String why = "Start a canary first. Old instances stopped before new ones were healthy.";
            report.advise(group, AdviceKind.CANARY_UPDATE, why, """
                    update {
                      max_parallel = 1
                      health_check = "checks"
                      canary       = 1
                      auto_promote = true
                    }""");
        }
    }
}
