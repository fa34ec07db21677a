package io.nonet.trial.internal.rules;

import io.nonet.trial.internal.advice.RestartAdvice;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.JobObservation;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. Where Nonet has kept a task from working, only its restarts
 * and replacements matter.
 */
final class LimitedRestarts implements Rule<GroupFacts> {
    @Override
    public void check(GroupFacts facts, Report report) {
        if (!facts.impact.has(DisturbanceEffect.FREEZES_TASK)
                && !facts.impact.has(DisturbanceEffect.USES_UP_ATTEMPTS)
                && !facts.job.lackedAnArtifact()) {
            return;
        }
        report.supersedesAdviceOf(Rule.OfSettings.class);
        String name = facts.group.name();
        for (JobObservation observation : facts.job.observations()) {
            if (observation instanceof JobObservation.Crashed seen && name.equals(seen.group())) {
                RestartAdvice.keepTrying(facts.group, seen.task()).ifPresent(report::advise);
            } else if (observation instanceof JobObservation.NoArtifact seen && name.equals(seen.group())) {
                RestartAdvice.keepTrying(facts.group, seen.task()).ifPresent(report::advise);
            }
        }
    }
}
