package io.nonet.trial.internal.rules;

import io.nonet.jobs.internal.model.Strategy;
import io.nonet.trial.internal.advice.ServiceAdvice;
import io.nonet.trial.internal.facts.Symptom;
import io.nonet.trial.internal.facts.Symptoms;
import io.nonet.trial.internal.finding.AdviceKind;
import io.nonet.trial.internal.round.Group;
import java.util.ArrayList;
import java.util.List;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: an update has stopped the only
 * instance before its replacement was healthy, and one more instance would do no harm.
 */
final class NoCanary implements Rule.OfSettings<Symptoms> {
    @Override
    public void check(Symptoms symptoms, Report report) {
        Group group = symptoms.group();
        // A canary of a system job replaces the old instance.
        boolean mayGetOne = symptoms.have(Symptom.MAY_HAVE_TWIN) && !group.isSystem() && !group.hasCanary();
        boolean isOnlyOne = symptoms.instances() == 1
                || (group.count() == 1 && group.block().update().stopsEarly());
        if (symptoms.wasDownInUpdate() && isOnlyOne && mayGetOne) {
            List<String> lines = new ArrayList<>(oneAtATime(group));
            lines.addAll(List.of("canary = 1", "auto_promote = true"));
            String why = "Start a canary first. Then the old instance runs until the new one is healthy.";
            report.advise(group, AdviceKind.CANARY_UPDATE, why, ServiceAdvice.settings("update", lines));
        }
    }

    /** The lines of the block {@code update} that a group lacks for that. */
    static List<String> oneAtATime(Group group) {
        Strategy update = group.block().update();
        List<String> lines = new ArrayList<>();
        if (update.maxParallel().orElse(1) != 1) {
            lines.add("max_parallel = 1");
        }
        if (!update.healthCheck().orElse("checks").equals("checks")) {
            lines.add("health_check = \"checks\"");
        }
        return lines;
    }
}
