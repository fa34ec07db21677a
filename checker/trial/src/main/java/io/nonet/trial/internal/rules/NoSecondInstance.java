package io.nonet.trial.internal.rules;

import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.finding.FindingType;
import java.util.Optional;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It tells why a single instance that was down gets no advice
 * to run a second.
 */
final class NoSecondInstance implements Rule<GroupFacts> {
    @Override
    public void check(GroupFacts facts, Report report) {
        if (facts.isSingle && facts.hasSuffered() && !facts.group.isSystem()) {
            reason(facts)
                    .ifPresent(reason -> report.add(
                            FindingType.NO_SECOND_INSTANCE,
                            "Nonet does not advise a higher count for " + facts.group + ", since " + reason + "."));
        }
    }

    private static Optional<String> reason(GroupFacts facts) {
        return facts.whyNoTwin().or(() -> facts.seen.pinnedTo().map(any -> "only one client can run it"));
    }
}
