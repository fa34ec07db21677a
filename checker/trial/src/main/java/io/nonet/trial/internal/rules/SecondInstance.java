package io.nonet.trial.internal.rules;

import io.nonet.observe.Advice;
import io.nonet.trial.internal.advice.ServiceAdvice;
import io.nonet.trial.internal.facts.Symptom;
import io.nonet.trial.internal.facts.Symptoms;
import io.nonet.trial.internal.finding.AdviceKind;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Group;
import java.util.stream.Stream;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: a service was down with its only
 * instance, and a second would do no harm.
 */
final class SecondInstance implements Rule.OfSettings<Symptoms> {
    @Override
    public void check(Symptoms symptoms, Report report) {
        Group group = symptoms.group();
        boolean wasHit = Stream.of(
                        DisturbanceEffect.HITS_CLIENT, DisturbanceEffect.HITS_DATACENTER, DisturbanceEffect.KILLS_TASK)
                .anyMatch(symptoms.impact()::has);
        boolean wasDown = symptoms.have(Symptom.SILENT) || symptoms.failedDuringStop();
        boolean isSingle = symptoms.instances() == 1 && group.block().count() == 1 && !group.isSystem();
        if (wasHit && wasDown && isSingle && symptoms.have(Symptom.MAY_HAVE_TWIN) && !symptoms.have(Symptom.PINNED)) {
            report.advise(advice(group));
        }
    }

    static Advice advice(Group group) {
        String why =
                "Run two instances, if they may work side by side and keep no state in memory. Nonet saw none on disk.";
        return ServiceAdvice.inGroup(group, AdviceKind.SECOND_INSTANCE, why, "count = 2");
    }
}
