package io.nonet.trial.internal.rules;

import io.nonet.trial.internal.advice.ShutdownDelay;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.facts.Symptoms;

/** No request has failed, although instances have stopped without a delay. */
final class LuckyStop implements Rule.OfSettings<GroupFacts> {
    @Override
    public void check(GroupFacts facts, Report report) {
        if (facts.failedRequests().findAny().isEmpty() && Symptoms.of(facts).couldHandOver()) {
            String why = "No request failed this time, but some can: for a moment callers still use the address of an"
                    + " instance that has stopped. Keep tasks running until all callers know that.";
            ShutdownDelay.whereLacking(facts.group, facts.probes(), why).ifPresent(report::advise);
        }
    }
}
