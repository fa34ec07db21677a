package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.SYSTEM_UPDATE;

import io.nonet.trial.internal.facts.GroupFacts;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: an update of a system job has taken
 * all instances down.
 */
final class SystemUpdate implements Rule<GroupFacts> {
    @Override
    public void check(GroupFacts facts, Report report) {
        boolean wereAllDown = facts.group.count() > 1 && facts.seen.down().isPresent();
        if (facts.hasSufferedInAnUpdate() && !facts.group.hasDeployments() && wereAllDown) {
            String text = "All instances of " + facts.group + " were down together. Nomad " + facts.group.nomad()
                    + " does not wait for the health of a system job."
                    + " It goes by max_parallel and stagger in the job's own block update alone.";
            report.add(SYSTEM_UPDATE, text);
        }
    }
}
