package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.DEPENDENCY;
import static io.nonet.trial.internal.finding.FindingType.NOT_SHOWN;
import static io.nonet.trial.internal.finding.FindingType.WAITS_FOR_DEPENDENCY;

import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.observe.Finding;
import io.nonet.trial.internal.facts.CallFacts;
import io.nonet.trial.internal.facts.ObservationFacts;
import io.nonet.trial.internal.round.Findings;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.JobObservation;
import io.nonet.trial.internal.round.JobObservation.Conduct;
import io.nonet.trial.internal.round.Phrases;
import java.util.List;
import java.util.Optional;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It checks that this holds: a group must go on answering
 * while its calls to a service are broken, and so must the groups that call it.
 */
final class DependencyFailure implements Rule<ObservationFacts> {
    @Override
    public void check(ObservationFacts facts, Report report) {
        if (facts.observation() instanceof JobObservation.MissedCalls seen) {
            report.add(notShown(facts.group(seen.group()), seen.service(), seen.why()));
        } else if (facts.observation() instanceof JobObservation.BrokenCalls seen) {
            CallFacts calls = new CallFacts(facts.round(), seen);
            String job = facts.job().record.id();
            for (Conduct other : seen.callers()) {
                // If the first has failed, whatever the others suffer follows from that.
                if (other.job().equals(job) && calls.hasFailed(other) && !calls.hasFailed(calls.first())) {
                    report.add(DEPENDENCY, calls.group(other).origin(), calls.sentence(other));
                }
            }
            if (calls.first().job().equals(job)) {
                checkFirst(calls, seen.service(), report);
            }
        }
    }

    private static void checkFirst(CallFacts calls, String service, Report report) {
        Conduct first = calls.first();
        Group group = calls.group(first);
        if (!calls.hasFailed(first)) {
            Finding passed = about(group, service, DEPENDENCY.excused(calls.sentence(first), Optional.empty()));
            report.add(calls.whyNotShown()
                    .map(why -> notShown(group, service, why))
                    .orElse(passed));
            return;
        }
        report.add(about(group, service, DEPENDENCY.finding(calls.sentence(first))));
        if (first.unanswered() > 0) {
            String cause = first.wasUnlisted()
                    ? "No instance of " + group + " stayed healthy without " + service
                            + (group.checks().isEmpty()
                                    ? ". Let it keep running while that is away."
                                    : ". Let its check ask only for the instance itself.")
                    : "With all retries, " + group + " waits for " + service + " longer than the "
                            + Phrases.seconds(calls.round().limits().requestTimeout())
                            + " that its own callers wait (--request-timeout).";
            report.add(WAITS_FOR_DEPENDENCY, group.origin(), cause);
        }
    }

    private static Finding notShown(Group caller, String service, String why) {
        String text = "Not shown for the calls of " + caller + " to service " + service + ": " + why + ".";
        return about(caller, service, NOT_SHOWN.finding(text));
    }

    /** A finding with its call, from which the report draws its graph. */
    private static Finding about(Group caller, String service, Finding finding) {
        String name = caller.services().stream()
                .map(ServiceBlock::name)
                .findFirst()
                .orElse(caller.job() + "/" + caller.name());
        Finding withCall = new Finding(
                finding.id(),
                finding.kind(),
                finding.text(),
                finding.duration(),
                Optional.of(new Finding.Call(name, service)),
                Optional.empty(),
                Optional.empty());
        return Findings.at(List.of(caller), caller.origin(), withCall);
    }
}
