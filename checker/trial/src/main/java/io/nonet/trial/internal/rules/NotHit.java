package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.NOT_HIT;

import io.nonet.trial.internal.facts.GroupFacts;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: the disturbance hits single groups,
 * and not this one.
 */
final class NotHit implements Rule<GroupFacts> {
    @Override
    public void check(GroupFacts facts, Report report) {
        if (facts.seen.wasSpared()) {
            report.add(NOT_HIT, "This shows little about " + facts.group + ": none of its instances was hit.");
        }
    }
}
