package io.nonet.trial.internal.rules;

import io.nonet.trial.internal.advice.RestartAdvice;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.round.Sighting;
import io.nonet.trial.internal.round.Trait;

/** Where Nonet has kept a task from working, only its restarts and replacements matter. */
final class LimitedRestarts implements Rule<GroupFacts> {
    @Override
    public void check(GroupFacts facts, Report report) {
        if (!facts.impact.has(Trait.FREEZES_TASK)
                && !facts.impact.has(Trait.USES_UP_ATTEMPTS)
                && !facts.job.lackedAnArtifact()) {
            return;
        }
        report.supersedesAdviceOf(Rule.OfSettings.class);
        String name = facts.group.name();
        for (Sighting sighting : facts.job.sightings()) {
            if (sighting instanceof Sighting.Crashed seen && name.equals(seen.group())) {
                RestartAdvice.keepTrying(facts.group, seen.task()).ifPresent(report::advise);
            } else if (sighting instanceof Sighting.NoArtifact seen && name.equals(seen.group())) {
                RestartAdvice.keepTrying(facts.group, seen.task()).ifPresent(report::advise);
            }
        }
    }
}
