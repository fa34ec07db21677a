package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.STOPPED_WITHOUT_DELAY;
import static io.nonet.trial.internal.round.DisturbanceEffect.GOES_BACK;

import io.nonet.trial.internal.facts.ObservationFacts;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.JobObservation.Replaced;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. An instance stops as its own version says, whatever the one
 * that replaces it says.
 */
final class StoppedWithoutDelay implements Rule<ObservationFacts> {
    @Override
    public void check(ObservationFacts facts, Report report) {
        if (!(facts.observation() instanceof Replaced old)) {
            return;
        }
        for (Group group : old.groups()) {
            boolean getsDelay = facts.round().members().all().stream()
                    .anyMatch(now -> now.id().equals(group.id()) && now.delaysShutdown());
            boolean hasFailed = facts.round().trafficOf(group).stream()
                    .anyMatch(some -> !some.requests().failed().isEmpty());
            if (!group.delaysShutdown() && group.count() > 1 && getsDelay && hasFailed) {
                String text = "The " + (facts.job().impact.has(GOES_BACK) ? "new" : "old") + " version of " + group
                        + " has no shutdown_delay, and its instances stop as it says. That of the other version helps only once it runs.";
                report.add(STOPPED_WITHOUT_DELAY, text);
            }
        }
    }
}
