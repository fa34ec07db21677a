package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.UNCHECKED_LOOKUP;
import static io.nonet.trial.internal.round.DisturbanceEffect.FREEZES_TASK;

import io.nonet.jobs.internal.model.EventType;
import io.nonet.jobs.internal.model.Lookup;
import io.nonet.jobs.internal.model.TemplateBlock;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.round.Requests;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: the group passed errors on while an
 * instance that it looks up in Nomad started or hung.
 */
final class UncheckedLookup implements Rule<GroupFacts> {
    @Override
    public void check(GroupFacts facts, Report report) {
        if (!facts.hasSuffered()
                || facts.failedRequests().noneMatch(one -> Requests.isAnswered(one) || Requests.hasTimedOut(one))) {
            return;
        }
        for (TemplateBlock template : facts.group.block().templates()) {
            for (Lookup lookup : template.lookups()) {
                if (lookup.inNomad() && wasListedUnhealthy(facts, lookup)) {
                    String text = "The template " + template.destination() + " of " + facts.group
                            + " gets the instances of " + lookup.service()
                            + " from nomadService, which lists them whether their checks pass or not."
                            + " So it sent requests to one that was not ready.";
                    report.add(UNCHECKED_LOOKUP, template.origin(), text);
                    report.supersedes(EarlyCheck.class);
                    return;
                }
            }
        }
    }

    private static boolean wasListedUnhealthy(GroupFacts facts, Lookup lookup) {
        return facts.round.record.groups().stream()
                .filter(other -> !other.group().equals(facts.group))
                .filter(other -> other.group().services().stream()
                        .anyMatch(one -> one.isFoundBy(lookup) && !one.checks().isEmpty()))
                .anyMatch(other -> facts.round.events(other).have(EventType.STARTED)
                        || (facts.impact.has(FREEZES_TASK) && !other.wasSpared()));
    }
}
