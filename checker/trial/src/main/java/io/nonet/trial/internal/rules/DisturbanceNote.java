package io.nonet.trial.internal.rules;

import io.nonet.trial.internal.facts.ObservationFacts;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.JobObservation;

/** A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It passes on what a disturbance tells of itself. */
final class DisturbanceNote implements Rule<ObservationFacts> {
    @Override
    public void check(ObservationFacts facts, Report report) {
        JobObservation observation = facts.observation();
        if (observation instanceof JobObservation.Missed seen) {
            report.add(
                    FindingType.NOT_SHOWN,
                    "Not shown for job " + facts.job().record.id() + ": " + seen.why() + ".");
        } else if (observation instanceof JobObservation.Planned seen) {
            report.add(FindingType.PLAN, seen.words());
        } else if (observation instanceof JobObservation.Shortened seen) {
            report.add(FindingType.SHORT_TIMERS, seen.words());
        } else if (observation instanceof JobObservation.DrainedItself seen) {
            report.add(
                    FindingType.DRAIN_ON_SHUTDOWN,
                    "The restart drained " + seen.client() + ", which has drain_on_shutdown."
                            + (seen.staysIneligible() ? " It then stayed ineligible." : ""));
        } else if (observation instanceof JobObservation.PromotedByHand) {
            report.add(
                    FindingType.PROMOTED,
                    "Nonet promoted the canaries as soon as they were healthy, since the file leaves that to an operator.");
        } else if (observation instanceof JobObservation.Changed seen) {
            report.add(
                    FindingType.CHANGED_VALUE,
                    "Nonet changed " + seen.what() + " slightly. Whatever checks that value has not learnt it.");
        } else if (observation instanceof JobObservation.RenderedSilently seen) {
            String text = "The template " + seen.destination() + " has change_mode = \"noop\": task " + seen.task()
                    + " keeps the old value unless it reads the file again.";
            report.add(FindingType.STALE_VALUE, seen.template(), text);
        }
    }
}
