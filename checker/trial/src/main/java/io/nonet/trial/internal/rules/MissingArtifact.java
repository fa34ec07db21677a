package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.NO_ARTIFACT;

import io.nonet.trial.internal.facts.ObservationFacts;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.JobObservation;
import io.nonet.trial.internal.round.RoundRecord.Traffic;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. No instance can start without the server of its artifact.
 * Those that run must go on answering.
 */
final class MissingArtifact implements Rule<ObservationFacts> {
    @Override
    public void check(ObservationFacts facts, Report report) {
        if (facts.observation() instanceof JobObservation.NoArtifact seen) {
            Group group = facts.group(seen.group());
            boolean isSingle = facts.round().isSingle(group);
            String text = "While the artifact source of task " + seen.task() + " is down, no instance of " + group
                    + " can start. ";
            String rest = isSingle
                    ? "If its only one is replaced meanwhile, it is down for as long."
                    : "Running instances are not affected.";
            report.add(NO_ARTIFACT, group.origin(), text + rest);
            if (!isSingle) {
                for (Traffic some : facts.round().trafficOf(group)) {
                    Outage.addIfTooLong(some.requests().within(seen.from(), seen.to()), facts.job().limits, report);
                }
            }
        }
    }
}
