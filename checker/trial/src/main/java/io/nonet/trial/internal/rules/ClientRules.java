package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.GROUPS_ON_ONE_CLIENT;
import static io.nonet.trial.internal.finding.FindingType.PINNED;
import static io.nonet.trial.internal.finding.FindingType.SPARE_CLIENT;
import static io.nonet.trial.internal.round.DisturbanceEffect.HITS_CLIENT;
import static io.nonet.trial.internal.round.DisturbanceEffect.TAKES_CLIENT_AWAY;

import io.nonet.client.nomad.Allocation;
import io.nonet.jobs.internal.model.PortBlock;
import io.nonet.support.internal.MessageText;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.Phrases;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The rules about the clients that a group needs. */
final class ClientRules {
    private ClientRules() {}

    /** Nomad keeps only the instances of one group apart. */
    static final class GroupsOnOneClient implements Rule<GroupFacts> {
        @Override
        public void check(GroupFacts facts, Report report) {
            List<GroupRecord> members = facts.members();
            Set<String> clients = GroupRecord.clients(
                    members.stream().flatMap(one -> one.before().stream()).toList());
            if (facts.hasSuffered() && facts.impact.has(HITS_CLIENT) && members.size() > 1 && clients.size() == 1) {
                List<String> names =
                        members.stream().map(one -> one.group().name()).toList();
                String text = "The groups " + Phrases.some(names) + " share a service, and all ran on "
                        + Phrases.some(clients)
                        + ". Nomad keeps instances apart only within each group, and so does a spread.";
                report.add(GROUPS_ON_ONE_CLIENT, members.get(0).group().origin(), text);
            }
        }
    }

    /** The group has needed one more client than it has instances, which the user's own cluster may not have. */
    static final class SpareClient implements Rule<GroupFacts> {
        @Override
        public void check(GroupFacts facts, Report report) {
            Group group = facts.group;
            boolean needsOwnClient = group.block().ports().stream().anyMatch(PortBlock::isStatic)
                    || group.block().placement().constraints().stream()
                            .anyMatch(rule -> rule.operator().equals("distinct_hosts"));
            long clients = Stream.concat(facts.seen.before().stream(), facts.seen.seen().stream())
                    .map(Allocation::nodeName)
                    .distinct()
                    .count();
            if (group.isSystem() || !needsOwnClient || clients <= group.count()) {
                return;
            }
            String text = "The job passed only because a client was free: each instance of " + group
                    + " needs a client of its own. With only " + MessageText.count(group.count(), "client") + ", ";
            if (facts.impact.has(DisturbanceEffect.UPDATES) && group.hasCanary()) {
                report.add(SPARE_CLIENT, text + "its canary finds no room, and the update hangs.");
            } else if (facts.impact.has(DisturbanceEffect.TAKES_CLIENT_AWAY) && group.count() > 1) {
                report.add(SPARE_CLIENT, text + "nothing replaces an instance while its client is away.");
            }
        }
    }

    /** Only one client can run the group. */
    static final class Pinned implements Rule<GroupFacts> {
        @Override
        public void check(GroupFacts facts, Report report) {
            if (facts.impact.has(TAKES_CLIENT_AWAY) && facts.seen.pinnedTo().isPresent()) {
                String text = "Only " + facts.seen.pinnedTo().get() + " can run " + facts.group
                        + ", which is pinned to it. While that host is away, nothing replaces its instances.";
                report.add(PINNED, text);
            }
        }
    }
}
