package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.WRITES_AT_STOP;

import io.nonet.trial.internal.facts.GroupData;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.round.Phrases;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: a group saves something when it stops,
 * and nothing shows that it keeps its data.
 */
final class WritesAtStop implements Rule<GroupFacts> {
    @Override
    public void check(GroupFacts facts, Report report) {
        GroupData data = facts.data;
        if (facts.mayHaveLostData()
                && data.mayHaveState()
                && !data.atStop.isEmpty()
                && !data.isKept().orElse(false)) {
            String text = "When it is told to stop, " + facts.group + " writes " + Phrases.some(data.atStop)
                    + ". That suggests state in memory, which a crash loses and a second instance does not share. Test that with --records or --check, or name what it need not keep with --cache.";
            report.add(WRITES_AT_STOP, text);
        }
    }
}
