package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.ONLY_INSTANCE;
import static io.nonet.trial.internal.round.DisturbanceEffect.BREAKS_RELEASE;

import io.nonet.jobs.internal.model.EventType;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.round.Kind;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: a single instance was down while it
 * started again.
 */
final class OnlyInstance implements Rule<GroupFacts> {
    @Override
    public void check(GroupFacts facts, Report report) {
        boolean wasInterrupted = facts.events.have(EventType.STARTED) && facts.impact.kind() != Kind.INDIRECT;
        if (facts.hasSuffered() && facts.isSingle && wasInterrupted && !facts.impact.has(BREAKS_RELEASE)) {
            String text = "Nothing answers for the only instance of " + facts.group;
            report.add(ONLY_INSTANCE, text + " while Nomad restarts or replaces it.");
            report.supersedes(LastEvent.class);
        }
    }
}
