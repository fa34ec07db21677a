package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.OLD_VERSION_BROKEN;
import static io.nonet.trial.internal.round.DisturbanceEffect.GOES_BACK;

import io.nonet.scenarios.workload.Answered;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.round.Requests;
import java.util.Optional;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: after a rollback, the old version
 * fails the requests that it had answered before the release.
 */
final class NoWayBack implements Rule<GroupFacts> {
    @Override
    public void check(GroupFacts facts, Report report) {
        Optional<String> error = facts.services.stream()
                .filter(service -> !service.isBack())
                .flatMap(service -> service.failed.stream())
                .reduce((earlier, later) -> later)
                .filter(Requests::isAnswered)
                .flatMap(Answered::error);
        if (facts.hasSufferedInAnUpdate() && facts.impact.has(GOES_BACK) && error.isPresent()) {
            String text = "The old version of " + facts.group + " worked before the release, and now answers with "
                    + error.get()
                    + ". The new one has changed something that outlasts it, such as the schema of a database.";
            report.add(OLD_VERSION_BROKEN, text);
            report.supersedes(EarlyCheck.class, Rule.OfStore.class);
            report.supersedesAdviceOf(Rule.OfSettings.class);
        }
    }
}
