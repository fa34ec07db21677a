package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.SCALED_COUNT;
import static io.nonet.trial.internal.finding.FindingType.STALE_VALUE;
import static io.nonet.trial.internal.round.DisturbanceEffect.UPDATES;

import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.trial.internal.advice.DryRunNotes;
import io.nonet.trial.internal.advice.UnseenChanges;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.round.Phrases;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It repeats what a dry run says of values that a task never
 * sees, and of a count that undoes its scaling.
 */
final class FileNotes implements Rule<GroupFacts> {
    @Override
    public void check(GroupFacts facts, Report report) {
        GroupBlock block = facts.group.block();
        UnseenChanges.in(block).forEach(words -> report.add(STALE_VALUE, Phrases.sentence(words)));
        if (facts.impact.has(UPDATES)) {
            DryRunNotes.scaledCount(block).ifPresent(words -> report.add(SCALED_COUNT, Phrases.sentence(words)));
        }
    }
}
