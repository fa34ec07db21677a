package io.nonet.trial.internal.verdict;

import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.internal.FindingType;
import io.nonet.trial.internal.round.Findings;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.JobRecord;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.RoundRecord;
import io.nonet.trial.internal.round.Sighting.BrokenCalls;
import io.nonet.trial.internal.round.Sighting.Conduct;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Judges the group whose calls to a service were broken, and the groups that call it. */
record DependencyJudge(RoundRecord round, BrokenCalls calls) {
    /** Those of one job. */
    List<Finding> findings(JobRecord job) {
        Conduct first = calls.callers().get(0);
        boolean isOwn = first.job().equals(job.id());
        if (hasFailed(first) || calls.checkError().isPresent() || !calls.isBack()) {
            // Whatever those suffer that call it follows from that.
            return isOwn ? failure(first) : List.of();
        }
        List<Finding> findings = new ArrayList<>();
        for (Conduct other : calls.callers()) {
            if (other.job().equals(job.id()) && hasFailed(other)) {
                findings.add(Findings.at(group(other).origin(), FindingType.DEPENDENCY.finding(sentence(other))));
            }
        }
        if (isOwn) {
            findings.add(whyNotShown()
                    .map(why -> notShown(group(first), calls.service(), why))
                    .orElseGet(() -> about(
                            group(first),
                            calls.service(),
                            FindingType.DEPENDENCY.excused(sentence(first), Optional.empty()))));
        }
        return findings;
    }

    private static boolean hasFailed(Conduct caller) {
        return caller.unanswered() > 0 || caller.wasRestarted();
    }

    private List<Finding> failure(Conduct caller) {
        Group group = group(caller);
        Finding failure = about(group, calls.service(), FindingType.DEPENDENCY.finding(sentence(caller)));
        if (caller.unanswered() == 0) {
            return List.of(failure);
        }
        String cause = caller.wasUnlisted()
                ? "No instance of " + group + " stayed healthy without " + calls.service()
                        + ". Let its check ask only for the instance itself."
                : "Give the calls of " + group + " to " + calls.service()
                        + " a time-out that, with all retries, is shorter than the "
                        + Phrases.seconds(round.limits().requestTimeout())
                        + " that its own callers wait (--request-timeout).";
        return List.of(failure, Findings.at(group.origin(), FindingType.WAITS_FOR_DEPENDENCY.finding(cause)));
    }

    private Optional<String> whyNotShown() {
        if (round.check().isEmpty() && calls.callers().stream().allMatch(caller -> caller.requests() == 0)) {
            return Optional.of(
                    "it did not restart, but it got no request that needs an answer. Give it a --request or a --check");
        }
        return calls.delay()
                .filter(delay -> delay.compareTo(round.limits().requestTimeout()) <= 0)
                .filter(delay -> calls.callers().stream()
                        .anyMatch(caller -> caller.longest().compareTo(delay) >= 0))
                .map(delay ->
                        "it waited for the late answers, and Nonet cannot delay them beyond your --request-timeout."
                                + " lost-dependency shows whether it gives up in time");
    }

    private String sentence(Conduct caller) {
        Conduct first = calls.callers().get(0);
        List<String> parts = new ArrayList<>();
        String time =
                caller.median().toMillis() + " ms in place of " + caller.usual().toMillis();
        if (caller.unanswered() > 0) {
            parts.add("did not answer " + caller.unanswered() + " of " + caller.requests() + " requests, which took "
                    + time);
        } else if (caller.requests() > 0) {
            parts.add("answered all " + caller.requests() + " requests, "
                    + (caller.failed() == 0 ? "" : caller.failed() + " of them with an error, ") + "in " + time);
        }
        parts.add(caller.wasRestarted() ? "was restarted" : "did not restart");
        if (caller.equals(first)) {
            calls.checkError().ifPresent(error -> parts.add("failed your check (" + error + ")"));
            parts.add(calls.isBack() ? "recovered by itself" : "did not recover by itself once it was back");
        }
        return "While service " + calls.service() + " was " + calls.state()
                + (caller.equals(first) ? "" : " for " + group(first) + " of job " + first.job()) + ", " + group(caller)
                + " " + String.join("; it ", parts) + ".";
    }

    private Group group(Conduct caller) {
        return round.groups().stream()
                .map(GroupRecord::group)
                .filter(group -> group.id().equals(List.of(caller.job(), caller.group())))
                .findFirst()
                .orElseThrow();
    }

    static Finding notShown(Group caller, String service, String why) {
        return about(
                caller,
                service,
                FindingType.NOT_SHOWN.finding(
                        "Not shown for the calls of " + caller + " to service " + service + ": " + why + "."));
    }

    /** A finding with its call, from which the report draws its graph. */
    private static Finding about(Group caller, String service, Finding finding) {
        String name = caller.services().stream()
                .map(ServiceBlock::name)
                .findFirst()
                .orElse(caller.job() + "/" + caller.name());
        return new Finding(
                finding.id(),
                finding.kind(),
                finding.text(),
                finding.duration(),
                Optional.of(new JobTried.Call(name, service)),
                Findings.location(caller.origin()));
    }
}
