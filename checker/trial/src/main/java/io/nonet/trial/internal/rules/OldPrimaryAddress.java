package io.nonet.trial.internal.rules;

import io.nonet.trial.internal.facts.GroupFacts;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: a replica that has stopped copying may
 * have the old address of its primary from a template. It must follow {@link StaleReplica}.
 */
final class OldPrimaryAddress implements Rule<GroupFacts> {
    @Override
    public void check(GroupFacts facts, Report report) {
        if (report.has(StaleReplica.class)) {
            StaleTemplate.explain(facts.group, report);
            // Few databases take a new primary from a signal.
            report.supersedesAdviceOf(TemplateRestart.class, StaleTemplate.class, OldPrimaryAddress.class);
        }
    }
}
