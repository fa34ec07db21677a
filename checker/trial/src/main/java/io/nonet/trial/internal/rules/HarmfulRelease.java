package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.BAD_RELEASE_ACCEPTED;
import static io.nonet.trial.internal.finding.FindingType.NOT_REVERTED;

import io.nonet.trial.internal.facts.ReleaseFacts;
import io.nonet.trial.internal.round.BadRelease.Outcome;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Limits;
import io.nonet.trial.internal.round.Phrases;
import java.time.Duration;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: Nomad has accepted a bad release, or
 * has left no old instance to serve. Its requests are judged as in any round.
 */
final class HarmfulRelease implements Rule<ReleaseFacts> {
    @Override
    public void check(ReleaseFacts facts, Report report) {
        Group group = facts.group();
        Limits limits = facts.round().limits();
        Duration down = facts.round().downFor(facts.seen()).plus(facts.computedOutage());
        boolean isSingle = facts.round().isSingle(group);
        String noneLeft = "No old instance of " + group + " is left, ";
        if (facts.release().outcome() == Outcome.ACCEPTED) {
            String text = "Nomad took the broken version of " + group
                    + " for a good one. Every instance has its defect until an operator goes back.";
            String noRemedy = " No line of the file helps: Nomad " + group.nomad()
                    + " does not look at the health of a system job's new instances.";
            report.add(BAD_RELEASE_ACCEPTED, text + (group.hasDeployments() ? "" : noRemedy));
        } else if (!facts.comesBack()) {
            report.add(NOT_REVERTED, noneLeft + "and Nomad does not go back. It is down until an operator does.");
        } else if (facts.hasLostAll() && (!isSingle || limits.exceedsMaxOutage(down))) {
            String text = noneLeft + "so it is down for " + Phrases.time(down) + ", until Nomad has gone back";
            report.add(Outage.of(text + (isSingle ? limits.tooLong() : "") + ".", down));
        }
    }
}
