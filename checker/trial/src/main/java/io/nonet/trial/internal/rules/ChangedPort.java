package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.CHANGED_PORT;
import static io.nonet.trial.internal.round.DisturbanceEffect.GOES_BACK;

import io.nonet.jobs.internal.model.PortBlock;
import io.nonet.trial.internal.facts.ObservationFacts;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.JobObservation.Replaced;
import java.util.List;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: after a release, no job has a static
 * port any more. Nonet's requests follow a service to any port, but other callers do not.
 */
final class ChangedPort implements Rule<ObservationFacts> {
    @Override
    public void check(ObservationFacts facts, Report report) {
        if (facts.observation() instanceof Replaced old && !facts.job().impact.has(GOES_BACK)) {
            List<PortBlock> kept = staticPorts(facts.round().members().all());
            for (PortBlock port : staticPorts(old.chosen())) {
                if (kept.stream().noneMatch(other -> other.number() == port.number())) {
                    String text = "The new version no longer has the static port " + port.number() + " (" + port.label()
                            + "). Callers that know that number lose the service; keep the port until they have moved.";
                    report.add(CHANGED_PORT, text);
                }
            }
        }
    }

    private static List<PortBlock> staticPorts(List<Group> groups) {
        return groups.stream()
                .flatMap(group -> group.block().ports().stream())
                .filter(PortBlock::isStatic)
                .toList();
    }
}
