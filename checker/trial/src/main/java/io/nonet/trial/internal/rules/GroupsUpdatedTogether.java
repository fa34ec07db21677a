package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.GROUPS_UPDATED_TOGETHER;

import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.Span;
import java.util.List;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: groups that share a service were down
 * together in an update.
 */
final class GroupsUpdatedTogether implements Rule<GroupFacts> {
    @Override
    public void check(GroupFacts facts, Report report) {
        if (!facts.hasSufferedInAnUpdate() || facts.seen.down().isEmpty()) {
            return;
        }
        Span own = facts.seen.down().get();
        List<Group> together = facts.members().stream()
                .filter(facts.job.groups()::contains)
                .filter(other -> other.down().stream()
                        .anyMatch(span -> span.first() <= own.last() && own.first() <= span.last()))
                .map(GroupRecord::group)
                .toList();
        if (together.size() > 1) {
            String text = "Nomad updated the groups "
                    + Phrases.some(together.stream().map(Group::name).toList())
                    + " at the same time, so they were down together. They share a service, but max_parallel"
                    + " counts only within a group.";
            report.add(GROUPS_UPDATED_TOGETHER, together.get(0).origin(), text);
            report.supersedes(BrokenByPrestart.class, NoWayBack.class, EarlyCheck.class, Rule.OfStore.class);
            report.supersedesAdviceOf(Rule.OfSettings.class);
        }
    }
}
