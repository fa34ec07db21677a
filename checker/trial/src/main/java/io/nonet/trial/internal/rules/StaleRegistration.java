package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.STALE_REGISTRATION;
import static io.nonet.trial.internal.round.DisturbanceEffect.TAKES_CLIENT_AWAY;

import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.trial.internal.advice.ServiceAdvice;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.Requests;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: requests go on failing at a client
 * that has no instance any more, and no check tells Consul so.
 */
final class StaleRegistration implements Rule<GroupFacts> {
    @Override
    public void check(GroupFacts facts, Report report) {
        boolean isStale = facts.services.stream()
                .filter(service -> service.traffic.stillFailing().isPresent() && !service.failed.isEmpty())
                .map(service -> service.failed.getLast())
                .anyMatch(last -> !Requests.foundNoInstance(last)
                        && GroupRecord.clients(facts.seen.after()).stream()
                                .noneMatch(client -> last.target().startsWith(client + " ")));
        if (isStale
                && facts.impact.has(TAKES_CLIENT_AWAY)
                && facts.job.unhealthy().isEmpty()
                && facts.group.checks().isEmpty()
                && facts.group.services().stream().noneMatch(ServiceBlock::isInNomad)
                && facts.probes().stream().allMatch(probe -> probe.through().isEmpty())) {
            report.add(
                    STALE_REGISTRATION,
                    "No service of " + facts.group
                            + " has a check, so Consul lists the old instance as healthy until Nomad deregisters it.");
            ServiceAdvice.check(facts.group, facts.probes()).ifPresent(report::advise);
        }
    }
}
