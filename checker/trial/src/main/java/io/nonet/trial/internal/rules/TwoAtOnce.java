package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.TWO_AT_ONCE;
import static io.nonet.trial.internal.round.DisturbanceEffect.UPDATES;

import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.Phrases;
import java.util.TreeSet;

/** A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: more copies of a group ran than its count. */
final class TwoAtOnce implements Rule<GroupFacts> {
    @Override
    public void check(GroupFacts facts, Report report) {
        Group group = facts.group;
        GroupRecord.Copies copies = facts.seen.copies().orElse(null);
        if (copies == null || copies.longest().isZero() || facts.seen.before().size() > group.count()) {
            return;
        }
        if (facts.impact.has(UPDATES) && group.count() > 1) {
            // Its instances always work side by side.
            return;
        }
        String remedy = facts.impact.has(UPDATES)
                ? "An update with a canary does that. If they must not work at the same time, let each take a lock."
                : "A client that has lost its servers keeps its tasks running. If they must not work at the same time, "
                        + group.howToStopAfterDisconnect();
        String text = (copies.clients().size() == 2 ? "Two" : copies.clients().size()) + " copies of " + group
                + " ran at the same time for " + Phrases.seconds(copies.longest()) + ", on "
                + Phrases.some(new TreeSet<>(copies.clients())) + "; its count is " + group.count() + ". " + remedy;
        report.add(TWO_AT_ONCE.finding(text, copies.longest()));
    }
}
