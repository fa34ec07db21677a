package io.nonet.trial.internal.rules;

import io.nonet.trial.internal.facts.ObservationFacts;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.JobObservation.UnfinishedUpdate;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: Nomad has not rolled a version out. It
 * may give one up that has met a sealed Vault.
 */
final class StuckUpdate implements Rule<ObservationFacts> {
    @Override
    public void check(ObservationFacts facts, Report report) {
        if (facts.observation() instanceof UnfinishedUpdate seen) {
            if (seen.wasGivenUpWhileSealed()) {
                report.add(FindingType.FAILED_UPDATE, seen.why() + ". Submit it again once Vault is unsealed.");
            } else {
                report.add(FindingType.STUCK_UPDATE, seen.why());
            }
        }
    }
}
