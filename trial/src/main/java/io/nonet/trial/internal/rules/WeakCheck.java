package io.nonet.trial.internal.rules;

import static io.nonet.observe.internal.FindingType.EARLY_CHECK;

import io.nonet.trial.internal.facts.GroupFacts;

/** Only the user's check has failed while instances were replaced, and no other cause is known. */
final class WeakCheck implements Rule<GroupFacts> {
    @Override
    public void check(GroupFacts facts, Report report) {
        boolean onlyTheCheck = facts.round.checkFailed()
                && !facts.hasSuffered()
                && facts.data.files.data().isEmpty();
        boolean wasReplaced = facts.impact.stopsInstances() && facts.seen.seen().size() > facts.group.count();
        if (onlyTheCheck && wasReplaced && !facts.services.isEmpty() && !report.hasCause()) {
            String text = "Nomad took the new instances of service "
                    + facts.probes().get(0).service()
                    + " for healthy while your check failed. If their check passed before the service was ready,"
                    + " let it ask what yours asks.";
            report.add(EARLY_CHECK, text);
        }
    }
}
