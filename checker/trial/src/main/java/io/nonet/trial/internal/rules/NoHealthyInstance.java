package io.nonet.trial.internal.rules;

import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.round.Phrases;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: an outage that only health shows,
 * since the group or its service gets no requests.
 */
final class NoHealthyInstance implements Rule<GroupFacts> {
    @Override
    public void check(GroupFacts facts, Report report) {
        facts.unhealthyTooLong().forEach((service, time) -> {
            String text = "service " + service + " had no healthy instance for "
                    + (time.isZero() ? "a moment" : "at least " + Phrases.seconds(time));
            report.add(facts.mayBeDown(service) ? Outage.of(text, time, facts.limits) : Outage.of(text, time));
        });
        if (facts.wasDownTooLong()) {
            String text = facts.group + " was down for " + Phrases.seconds(facts.downFor);
            report.add(Outage.of(text, facts.downFor, facts.limits));
        }
    }
}
