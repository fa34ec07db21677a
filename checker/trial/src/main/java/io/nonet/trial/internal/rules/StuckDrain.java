package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.STUCK_DRAIN;

import io.nonet.trial.internal.facts.ObservationFacts;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.JobObservation.StillThere;

/** A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: a drain does not end. */
final class StuckDrain implements Rule<ObservationFacts> {
    @Override
    public void check(ObservationFacts facts, Report report) {
        if (!(facts.observation() instanceof StillThere seen)) {
            return;
        }
        Group group = facts.group(seen.group());
        String why;
        if (seen.noRoom().isPresent()) {
            why =
                    "Nomad moves the next instance once the previous replacement is healthy, but cannot place that replacement: "
                            + seen.noRoom().get()
                            + ". Leave room to drain one client: lower the count, or relax the constraints.";
        } else if (group.neverMigrates()) {
            why = "Its block migrate has max_parallel = 0; set it to 1.";
        } else {
            why = "It has not moved after " + seen.waited().toSeconds() + " s: "
                    + seen.lack().orElse("its tasks do not stop") + ".";
        }
        String text =
                "The drain of " + seen.client() + " is stuck on " + group + ", and only a deadline would end it. ";
        report.add(STUCK_DRAIN, group.origin(), text + why);
    }
}
