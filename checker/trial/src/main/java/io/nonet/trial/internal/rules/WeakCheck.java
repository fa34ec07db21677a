package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.EARLY_CHECK;

import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.facts.ServiceFacts;
import io.nonet.trial.internal.finding.FindingType;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: only the user's check has failed while
 * instances were replaced, and no other cause is known. So it must follow all other causes in {@link Rules}.
 */
final class WeakCheck implements Rule<GroupFacts> {
    @Override
    public void check(GroupFacts facts, Report report) {
        boolean onlyTheCheck = facts.round.checkFailed()
                && !facts.hasSuffered()
                && facts.data.files.data().isEmpty();
        boolean wasReplaced = facts.impact.stopsInstances() && facts.seen.seen().size() > facts.group.count();
        if (onlyTheCheck && wasReplaced && !facts.services.isEmpty() && !report.hasCause()) {
            ServiceFacts service = facts.services.get(0);
            String text = "Nomad took the new instances of service " + service.probe.service()
                    + " for healthy while your check failed.";
            if (service.hasCheck()) {
                report.add(
                        EARLY_CHECK,
                        text + " If their check passed before the service was ready, let it ask what yours asks.");
            } else {
                report.add(FindingType.MISSING_CHECK, text + " The service has no check that could hold them back.");
            }
        }
    }
}
