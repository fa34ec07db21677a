package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.CANARY_USED;

import io.nonet.trial.internal.advice.ReleaseAdvice;
import io.nonet.trial.internal.facts.GroupFacts;
import java.time.Duration;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It advises how a bad release does less harm. Of the usual
 * advice only that for a gentle stop is left, if old instances went on serving.
 */
final class ReleaseSettings implements Rule<GroupFacts> {
    @Override
    public void check(GroupFacts facts, Report report) {
        facts.release.ifPresent(bad -> {
            boolean failedAtCanary = facts.group.hasCanary()
                    && report.found(CANARY_USED)
                    && facts.failedRequests().findAny().isPresent();
            ReleaseAdvice.Seen seen = new ReleaseAdvice.Seen(
                    bad.hasLostAll(), facts.mayHaveTwin(), facts.probes(), failedAtCanary, timeToComeBack(facts));
            ReleaseAdvice.of(facts.group, bad.release(), seen).forEach(report::advise);
            report.supersedes(NoCanary.class, ParallelUpdate.class, ShortStagger.class, LimitedReschedule.class);
            if (bad.release().lost() == 0 || bad.hasLostAll()) {
                report.supersedesAdviceOf(Rule.OfSettings.class);
            }
        });
    }

    /** Returns the time from the start of the group's own way back. Those of other groups may come before and after it. */
    private static Duration timeToComeBack(GroupFacts facts) {
        return facts.seen
                .down()
                .flatMap(down -> facts.job.phases().stream()
                        .filter(phase -> phase.begin() < down.last())
                        .reduce((earlier, later) -> later)
                        .map(wayBack -> Duration.ofNanos(down.last() - wayBack.begin())))
                .orElse(Duration.ZERO);
    }
}
