package io.nonet.trial.internal.rules;

import io.nonet.trial.internal.advice.ShutdownDelay;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.facts.Symptoms;
import io.nonet.trial.internal.finding.FindingType;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: the callers of a service come through
 * Traefik, which learns of a stop much later than Nonet's own clients.
 */
final class PollingBalancer implements Rule<GroupFacts> {
    @Override
    public void check(GroupFacts facts, Report report) {
        if (!Symptoms.of(facts).couldHandOver()
                || facts.round.record.traffic().stream()
                        .anyMatch(some -> some.probe().through().isPresent())) {
            return;
        }
        facts.group.services().stream()
                .filter(service -> facts.round.record.isAimedAt(service.name())
                        && !ShutdownDelay.outlastsTraefik(facts.group, service))
                .forEach(service -> report.add(
                        FindingType.POLLING_BALANCER,
                        service.origin(),
                        "The callers of service " + service.name()
                                + " come through Traefik, which by default uses a stopped instance for up to 17 s, and its shutdown_delay is shorter."
                                + " Test that with --through traefik."));
    }
}
