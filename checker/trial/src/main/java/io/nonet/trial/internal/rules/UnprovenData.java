package io.nonet.trial.internal.rules;

import io.nonet.trial.internal.facts.FileFate;
import io.nonet.trial.internal.facts.GroupData;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.RoundRecord.Traffic;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: a group has started again, and has
 * signs of data that Nonet cannot follow. It must follow the rules that know more about such a sign.
 */
final class UnprovenData implements Rule<GroupFacts> {
    @Override
    public void check(GroupFacts facts, Report report) {
        GroupData data = facts.data;
        if (!facts.mayHaveLostData()
                || !data.mayHaveState()
                || data.isKept().equals(Optional.of(false))
                || report.hasGapOfData(facts.group)) {
            return;
        }
        boolean keepsSome = data.isKept().isPresent() || data.written.stream().anyMatch(Traffic::hasAllRecords);
        // What one task has kept says nothing of the files of another.
        List<String> paths = (keepsSome
                        ? data.signsOfUnprovenTasks()
                        : Stream.concat(
                                data.unnamedVolumes.stream(),
                                data.files.paths(FileFate.MAYBE_LEFT_BEHIND, FileFate.MAYBE_NOT_USED).stream()))
                .toList();
        if (!paths.isEmpty()) {
            report.add(
                    FindingType.DATA_NOT_CHECKED,
                    "Nothing shows that " + facts.group + " keeps its data (" + Phrases.some(paths)
                            + "). Test that with --records or --check, or name what it need not keep with --cache.");
        }
    }
}
