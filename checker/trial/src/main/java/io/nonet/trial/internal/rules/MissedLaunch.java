package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.MISSED_LAUNCH;
import static io.nonet.trial.internal.finding.FindingType.RUNS;

import io.nonet.trial.internal.facts.ObservationFacts;
import io.nonet.trial.internal.round.JobObservation.Launches;

/** A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It compares the launches of a periodic job with its schedule. */
final class MissedLaunch implements Rule<ObservationFacts> {
    @Override
    public void check(ObservationFacts facts, Report report) {
        if (facts.observation() instanceof Launches seen && seen.due() > 0) {
            String text = "The job's schedule had " + seen.due() + " launches meanwhile, and Nomad made " + seen.made();
            String why = seen.prohibitsOverlap()
                    ? "With prohibit_overlap it skips each launch until the interrupted run is over."
                    : "It makes up for one launch at most after a time without a leader.";
            report.add(seen.made() < seen.due() ? MISSED_LAUNCH.finding(text + ". " + why) : RUNS.finding(text + "."));
        }
    }
}
