package io.nonet.trial.internal.rules;

import io.nonet.trial.internal.advice.ShutdownDelay;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.facts.Symptoms;
import io.nonet.trial.internal.finding.FindingType;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: no request has failed, although
 * instances have stopped without a delay, and Nonet's clients could not keep their addresses.
 */
final class LuckyStop implements Rule.OfSettings<GroupFacts> {
    @Override
    public void check(GroupFacts facts, Report report) {
        boolean wasForced = facts.services.stream().anyMatch(service -> service.traffic.keepsStaleAddresses());
        if (!wasForced
                && facts.failedRequests().findAny().isEmpty()
                && Symptoms.of(facts).couldHandOver()) {
            String why = "Keep tasks running until all callers know that they stop.";
            ShutdownDelay.whereLacking(facts.group, facts.probes(), why).ifPresent(advice -> {
                report.add(
                        FindingType.LUCKY_STOP,
                        "No request to " + facts.group
                                + " failed this time, but some can: for a moment callers still use the address of an"
                                + " instance that has stopped. Give it a shutdown_delay.");
                report.advise(advice);
            });
        }
    }
}
