package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.RESTART_LOOP;

import io.nonet.trial.internal.facts.ObservationFacts;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.JobObservation;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. A task that keeps restarting has not recovered between two
 * restarts.
 */
final class RestartLoop implements Rule<ObservationFacts> {
    @Override
    public void check(ObservationFacts facts, Report report) {
        if (facts.observation() instanceof JobObservation.Looping seen) {
            Group group = facts.group(seen.group());
            String text =
                    "Task " + seen.task() + " of " + group + " keeps restarting, although the disturbance is over";
            report.add(RESTART_LOOP, group.origin(), text);
        }
    }
}
