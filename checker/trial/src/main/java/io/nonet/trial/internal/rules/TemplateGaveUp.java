package io.nonet.trial.internal.rules;

import io.nonet.trial.internal.facts.ObservationFacts;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.JobObservation.Retries;
import io.nonet.trial.internal.round.Phrases;
import java.util.Locale;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: a template has used up its retries in
 * a long outage.
 */
final class TemplateGaveUp implements Rule<ObservationFacts> {
    @Override
    public void check(ObservationFacts facts, Report report) {
        if (!(facts.observation() instanceof Retries seen)) {
            return;
        }
        if (!seen.killed().isEmpty()) {
            String text = "Nomad killed " + Phrases.some(seen.killed())
                    + ", since a template had used up its retries, and no replacement starts while " + seen.system()
                    + (seen.system().equals("Nomad") ? "'s servers are" : " is") + " down";
            String cause = "By default a template retries " + seen.system()
                    + " for about 5 min. To retry for ever, set client { template { "
                    + seen.system().toLowerCase(Locale.ROOT)
                    + "_retry { attempts = 0 } } } in the clients' configuration.";
            report.add(FindingType.TEMPLATE_GAVE_UP, text + ".");
            report.add(FindingType.LIMITED_RETRIES, cause);
        } else if (seen.hasRetriesLeft()) {
            String why = "its templates have not used up their retries; a block template in your clients' configuration"
                    + " keeps its own timers, so use --hold 7m.";
            report.add(
                    FindingType.NOT_SHOWN,
                    "Not shown for job " + facts.job().record.id() + ": " + why);
        }
    }
}
