package io.nonet.trial.internal.rules;

import static io.nonet.observe.internal.FindingType.NOT_SHOWN;

import io.nonet.jobs.internal.model.EventType;
import io.nonet.trial.internal.facts.DataLoss.Fate;
import io.nonet.trial.internal.facts.GroupData;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.RoundRecord.Traffic;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** If recovery is the goal, a single instance does not pass while there are signs that it loses data. */
final class UnprovenRecovery implements Rule<GroupFacts> {
    @Override
    public void check(GroupFacts facts, Report report) {
        GroupData data = facts.data;
        if (!facts.limits.recovery()
                || !facts.isSingle
                || !facts.events.have(EventType.STARTED)
                || facts.round.checkPassed()
                || facts.job.substitutes().standIns()
                || !data.mayHaveState()
                || data.isKept().equals(Optional.of(false))) {
            return;
        }
        Stream<String> signs = Stream.of(
                        data.unnamedVolumes.stream(),
                        data.atStop.stream(),
                        data.files.paths(Fate.MAYBE_LEFT_BEHIND).stream())
                .flatMap(some -> some);
        boolean keepsSome = data.isKept().isPresent() || data.written.stream().anyMatch(Traffic::hasAllRecords);
        // What one task has kept says nothing of the volume of another.
        List<String> paths = Stream.concat(
                        data.unexplainedVolumes().stream().flatMap(one -> one.paths().stream()),
                        keepsSome ? data.signsOfUnprovenTasks() : signs)
                .toList();
        if (!paths.isEmpty()) {
            report.add(
                    NOT_SHOWN,
                    "Nothing shows that " + facts.group + " keeps its data (" + Phrases.some(paths)
                            + "). Test that with --records or --check, or name what it need not keep with --cache.");
        }
    }
}
