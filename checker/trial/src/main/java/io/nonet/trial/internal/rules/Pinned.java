package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.PINNED;
import static io.nonet.trial.internal.round.DisturbanceEffect.TAKES_CLIENT_AWAY;

import io.nonet.trial.internal.facts.GroupFacts;

/** A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: only one client can run the group. */
final class Pinned implements Rule<GroupFacts> {
    @Override
    public void check(GroupFacts facts, Report report) {
        if (facts.impact.has(TAKES_CLIENT_AWAY) && facts.seen.pinnedTo().isPresent()) {
            String text = "Only " + facts.seen.pinnedTo().get() + " can run " + facts.group
                    + ", which is pinned to it. While that host is away, nothing replaces its instances.";
            report.add(PINNED, text);
        }
    }
}
