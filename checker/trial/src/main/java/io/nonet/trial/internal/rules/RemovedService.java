package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.REMOVED_SERVICE;
import static io.nonet.trial.internal.round.DisturbanceEffect.GOES_BACK;

import io.nonet.jobs.internal.model.Lookup;
import io.nonet.trial.internal.facts.ObservationFacts;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.JobObservation.Replaced;
import io.nonet.trial.internal.round.Members;
import io.nonet.trial.internal.round.ServiceProbe;
import java.util.List;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: after a release, no job has a service
 * any more. No request shows that, since Nonet asks only what both versions have.
 */
final class RemovedService implements Rule<ObservationFacts> {
    @Override
    public void check(ObservationFacts facts, Report report) {
        if (facts.observation() instanceof Replaced old && !facts.job().impact.has(GOES_BACK)) {
            List<Lookup> kept = services(facts.round().members().all());
            for (Lookup one : services(old.chosen())) {
                if (!kept.contains(one) && old.service().stream().allMatch(one.service()::equals)) {
                    String text = "The new version no longer has the service " + one.service() + " in " + one.provider()
                            + ". Callers that look it up find nothing; keep it until they have moved.";
                    report.add(REMOVED_SERVICE, text);
                }
            }
        }
    }

    private static List<Lookup> services(List<Group> groups) {
        return groups.stream()
                .flatMap(group -> group.services().stream())
                .filter(Members::canAsk)
                .map(ServiceProbe::lookupOf)
                .toList();
    }
}
