package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.EARLY_CHECK;

import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.facts.ServiceFacts;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.Phrases;
import java.time.Duration;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: a new instance was listed as healthy
 * before it could answer.
 */
final class EarlyCheck implements Rule<GroupFacts> {
    @Override
    public void check(GroupFacts facts, Report report) {
        for (ServiceFacts service : facts.services) {
            if (facts.hasSuffered() && service.isBack() && service.unready.isPresent()) {
                String name = service.probe.service();
                Duration time = service.unready.get();
                String early =
                        " before a new instance was ready: it failed requests for " + Phrases.seconds(time) + ".";
                report.add(
                        service.hasCheck()
                                ? EARLY_CHECK.finding(
                                        "The check of service " + name + " passed" + early
                                                + " Let a check ask what callers ask, at their port.",
                                        time)
                                : FindingType.MISSING_CHECK.finding(
                                        "Service " + name + " has no check, so Nomad listed it" + early, time));
            }
        }
    }
}
