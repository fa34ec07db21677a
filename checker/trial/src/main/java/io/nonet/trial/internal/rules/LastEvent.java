package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.LAST_EVENT;
import static io.nonet.trial.internal.round.DisturbanceEffect.BREAKS_RELEASE;

import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.facts.TaskEvent;
import io.nonet.trial.internal.round.Requests;
import java.util.Comparator;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. If nothing explains why requests failed, it tells what came
 * just before.
 */
final class LastEvent implements Rule<GroupFacts> {
    @Override
    public void check(GroupFacts facts, Report report) {
        if (!facts.hasSuffered() || facts.impact.has(BREAKS_RELEASE)) {
            return;
        }
        facts.failedRequests()
                .map(Requests::end)
                .min(Comparator.naturalOrder())
                .flatMap(nanos -> facts.round.record.timeZero().map(zero -> zero.plusNanos(nanos)))
                .flatMap(failure -> facts.round
                        .events()
                        .filter(one -> one.time().isBefore(failure))
                        .max(Comparator.comparing(TaskEvent::time)))
                .map(one -> "Nonet knows no cause. The last event before the first request to " + facts.group
                        + " failed was \"" + one.message() + "\", of " + one.subject() + ".")
                .ifPresent(text -> report.add(LAST_EVENT, text));
    }
}
