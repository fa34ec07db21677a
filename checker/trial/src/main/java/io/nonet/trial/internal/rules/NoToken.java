package io.nonet.trial.internal.rules;

import io.nonet.trial.internal.facts.ObservationFacts;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.JobObservation.Sealed;

/** A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It tells what a sealed Vault does to new instances. */
final class NoToken implements Rule<ObservationFacts> {
    @Override
    public void check(ObservationFacts facts, Report report) {
        if (!(facts.observation() instanceof Sealed seen)) {
            return;
        }
        if (!seen.neededToken()) {
            String text = "The seal was not shown to matter: no new instance of job "
                    + facts.job().record.id();
            report.add(FindingType.NOT_SHOWN, text + " needed a token meanwhile.");
            return;
        }
        String consequence = seen.wereKilled()
                ? "Nomad kills new instances whose login to the sealed Vault fails. What was down meanwhile stays so after it is"
                        + " unsealed, until the block reschedule replaces it; system jobs have none"
                : "New instances cannot start while Vault is sealed. What was down meanwhile stays so until it is unsealed";
        report.add(FindingType.NO_TOKEN, consequence + ". --hold seals it for longer.");
    }
}
