package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.GROUPS_ON_ONE_CLIENT;
import static io.nonet.trial.internal.round.DisturbanceEffect.HITS_CLIENT;

import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.Phrases;
import java.util.List;
import java.util.Set;

/** A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. Nomad keeps only the instances of one group apart. */
final class GroupsOnOneClient implements Rule<GroupFacts> {
    @Override
    public void check(GroupFacts facts, Report report) {
        List<GroupRecord> members = facts.members();
        Set<String> clients = GroupRecord.clients(
                members.stream().flatMap(one -> one.before().stream()).toList());
        if (facts.hasSuffered() && facts.impact.has(HITS_CLIENT) && members.size() > 1 && clients.size() == 1) {
            List<String> names = members.stream().map(one -> one.group().name()).toList();
            String text =
                    "The groups " + Phrases.some(names) + " share a service, and all ran on " + Phrases.some(clients)
                            + ". Nomad keeps instances apart only within each group, and so does a spread.";
            report.add(GROUPS_ON_ONE_CLIENT, members.get(0).group().origin(), text);
        }
    }
}
