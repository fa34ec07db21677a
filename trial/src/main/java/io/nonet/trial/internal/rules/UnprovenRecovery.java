package io.nonet.trial.internal.rules;

import static io.nonet.observe.internal.FindingType.NOT_SHOWN;

import io.nonet.jobs.internal.model.EventType;
import io.nonet.trial.internal.facts.DataLoss.Fate;
import io.nonet.trial.internal.facts.GroupData;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.round.Phrases;
import java.util.List;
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
                || data.isKept().isPresent()) {
            return;
        }
        List<String> paths = Stream.of(
                        data.emptyVolumes.stream().flatMap(one -> one.paths().stream()),
                        data.unnamedVolumes.stream(),
                        data.atStop.stream(),
                        data.files.paths(Fate.MAYBE_LEFT_BEHIND).stream())
                .flatMap(some -> some)
                .toList();
        if (!paths.isEmpty()) {
            report.add(
                    NOT_SHOWN,
                    "Nothing shows that " + facts.group + " keeps its data (" + Phrases.some(paths)
                            + "). Test that with --records or --check, or name what it need not keep with --cache.");
        }
    }
}
