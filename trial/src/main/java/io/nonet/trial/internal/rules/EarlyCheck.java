package io.nonet.trial.internal.rules;

import static io.nonet.observe.internal.FindingType.EARLY_CHECK;

import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.facts.ServiceFacts;
import io.nonet.trial.internal.round.Phrases;

/** A new instance was listed as healthy before it could answer. */
final class EarlyCheck implements Rule<GroupFacts> {
    @Override
    public void check(GroupFacts facts, Report report) {
        for (ServiceFacts service : facts.services) {
            if (facts.hasSuffered() && service.isBack() && service.unready.isPresent()) {
                String name = service.probe.service();
                boolean hasCheck = service.probe.registrations().stream()
                        .anyMatch(block -> !block.checks().isEmpty());
                String text = (hasCheck ? "The check of service " + name + " passed" : "Nomad listed service " + name)
                        + " before a new instance was ready: it failed requests for "
                        + Phrases.seconds(service.unready.get()) + ". Let a check ask what callers ask, at their port.";
                report.add(EARLY_CHECK, text);
            }
        }
    }
}
