package io.nonet.trial.internal.rules;

import io.nonet.observe.internal.FindingType;
import io.nonet.trial.internal.facts.SightingFacts;
import io.nonet.trial.internal.round.Sighting.UnfinishedUpdate;

/** Nomad has not rolled a version out. It may give one up that has met a sealed Vault. */
final class StuckUpdate implements Rule<SightingFacts> {
    @Override
    public void check(SightingFacts facts, Report report) {
        if (facts.sighting() instanceof UnfinishedUpdate seen) {
            if (seen.wasGivenUpWhileSealed()) {
                report.add(FindingType.FAILED_UPDATE, seen.why() + ". Submit it again once Vault is unsealed.");
            } else {
                report.add(FindingType.STUCK_UPDATE, seen.why());
            }
        }
    }
}
