package io.nonet.trial.internal.rules;

import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Members;
import io.nonet.trial.internal.round.ServiceProbe;
import java.util.List;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. The answers of other services say nothing of this one, and
 * neither does a 404 to a request that Nonet has guessed.
 */
final class UnansweredService implements Rule<GroupFacts> {
    @Override
    public void check(GroupFacts facts, Report report) {
        // A release asks only the services that both versions have.
        if (facts.round.check.isPresent() || facts.job.isBatch() || facts.impact.has(DisturbanceEffect.CHANGES_FILE)) {
            return;
        }
        for (ServiceBlock service : facts.group.services()) {
            if (!facts.serviceNames.contains(service.name()) || !facts.round.record.isAimedAt(service.name())) {
                continue;
            }
            List<ServiceProbe> sent = facts.round.record.traffic().stream()
                    .map(some -> some.probe())
                    .filter(probe -> probe.service().equals(service.name()))
                    .toList();
            // One without a port or a fixed name is only a label of a group that answers.
            if (sent.isEmpty() && (Members.canAsk(service) || facts.services.isEmpty())) {
                report.add(
                        FindingType.UNANSWERED_SERVICE,
                        service.origin(),
                        "Service " + service.name()
                                + " has answered no request of Nonet's. Test it with --check, or name another with --service.");
            } else if (!sent.isEmpty()
                    && sent.stream().allMatch(probe -> probe.call().isGuessed())) {
                report.add(
                        FindingType.UNANSWERED_SERVICE,
                        service.origin(),
                        "Service " + service.name()
                                + " answers GET " + sent.get(0).call().path()
                                + " only with an error, such as 404. Give it a --request that succeeds, or a check of the type http.");
            }
        }
    }
}
