package io.nonet.trial.internal.rules;

import io.nonet.trial.internal.facts.ObservationFacts;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.JobObservation;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: nothing replaced the instances of a
 * client that was away. That is no failure if Nomad had no room, or was told not to.
 */
final class NoReplacement implements Rule<ObservationFacts> {
    @Override
    public void check(ObservationFacts facts, Report report) {
        if (facts.observation() instanceof JobObservation.StillLacking seen) {
            String text = "after " + seen.waited().toSeconds() + " s without " + seen.away() + ", " + seen.lack();
            report.add(FindingType.NOT_REPLACED, text);
        } else if (facts.observation() instanceof JobObservation.Unmoved seen) {
            Group group = facts.group(seen.group());
            String state =
                    seen.placed() == 0 ? "is down" : "runs " + seen.placed() + " of " + group.count() + " instances";
            String meanwhile = "It " + state + " for as long as " + seen.away() + " is away.";
            if (seen.noRoom().isPresent()) {
                String text = "There is no spare client for " + group + " ("
                        + seen.noRoom().get() + "). " + meanwhile;
                report.add(FindingType.NO_SPARE_CLIENT, group.origin(), text);
            } else {
                String text = "Nomad does not replace an unreachable instance of " + group + ", as its file asks. "
                        + meanwhile
                        + " If it may run elsewhere meanwhile, remove replace = false or prevent_reschedule_on_lost.";
                report.add(FindingType.WAITS_FOR_CLIENT, group.origin(), text);
            }
        }
    }
}
