package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.UNSAVED_WRITES;

import io.nonet.trial.internal.facts.FileFate;
import io.nonet.trial.internal.facts.GroupData;
import io.nonet.trial.internal.facts.GroupFacts;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: records were lost, no file was, and no
 * other cause is known. So it must follow the other causes of a loss in {@link Rules}. A group that calls others may have passed its
 * records on.
 */
final class UnsavedWrites implements Rule<GroupFacts> {
    @Override
    public void check(GroupFacts facts, Report report) {
        GroupData data = facts.data;
        boolean hasAllFiles = !facts.seen.disks().changes().isEmpty()
                && data.files.data().isEmpty()
                && data.files.files(FileFate.SHRUNK, FileFate.MAYBE_LEFT_BEHIND).isEmpty();
        boolean hasLostSome = data.dependsOnStorage() && data.writes().anyMatch(one -> one.lost() > 0);
        boolean callsOthers = facts.round.record.members().all().stream().anyMatch(facts.group::looksUp);
        if (hasLostSome && hasAllFiles && !callsOthers && !report.isExplained()) {
            String text = "Nonet saw no file with data that " + facts.group
                    + " has left behind. So its program probably had the lost records only in its memory.";
            report.add(UNSAVED_WRITES, text);
        }
    }
}
