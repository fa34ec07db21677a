package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.SPARE_CLIENT;

import io.nonet.client.nomad.Allocation;
import io.nonet.jobs.internal.model.PortBlock;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Phrases;
import java.util.stream.Stream;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: the group has needed one more client
 * than it has instances, which the user's own cluster may not have.
 */
final class SpareClient implements Rule<GroupFacts> {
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
                + " needs a client of its own. With only " + Phrases.count(group.count(), "client") + ", ";
        if (facts.impact.has(DisturbanceEffect.UPDATES) && group.hasCanary()) {
            report.add(SPARE_CLIENT, text + "its canary finds no room, and the update hangs.");
        } else if (facts.impact.has(DisturbanceEffect.TAKES_CLIENT_AWAY) && group.count() > 1) {
            report.add(SPARE_CLIENT, text + "nothing replaces an instance while its client is away.");
        }
    }
}
