package io.nonet.trial.internal.verdict;

import io.nonet.observe.Observation.JobTried.Claim;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.internal.FindingType;
import io.nonet.observe.internal.FindingType.Gravity;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.facts.JobFacts;
import io.nonet.trial.internal.round.Findings;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.RoundRecord;
import io.nonet.trial.internal.round.ServiceProbe;
import io.nonet.trial.internal.rules.Report;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says what a round shows of one job: that it answers, keeps its data, and does its work. Each needs evidence of its own. A job makes a
 * claim only if it has a service, may have state, or has work that no request shows.
 *
 * @param findings all of the job's, after the excuses
 */
record Claims(RoundRecord round, JobFacts job, List<Finding> findings) {
    private static final FindingType[] OF_ANSWERS = {
        FindingType.FAILED_REQUESTS,
        FindingType.OUTAGE,
        FindingType.NOT_BACK,
        FindingType.DEPENDENCY,
        FindingType.UNHEALTHY,
        FindingType.HANGS,
        FindingType.RESTART_LOOP,
        FindingType.GIVEN_UP,
        FindingType.NOT_REVERTED,
        FindingType.BAD_RELEASE_ACCEPTED,
        FindingType.CHANGED_PORT,
        FindingType.REMOVED_SERVICE
    };

    /** A round whose failures were excused shows nothing, and a stand-in shows nothing of the job's program. */
    static List<Claim> of(JobFacts job, Report report) {
        if (job.record.substitutes().standIns()) {
            return List.of();
        }
        String excuse = "In " + job.round.record.disturbance() + " the job may not be to blame.";
        List<Claim> claims = new Claims(job.round.record, job, report.findings()).all();
        return claims.stream()
                .map(claim -> report.isExcused() ? new Claim(claim.id(), Claim.NOT_SHOWN, excuse) : claim)
                .toList();
    }

    private List<Claim> all() {
        if (job.record.isBatch()) {
            return List.of(failed(Claim.DOES_WORK, any -> true).orElseGet(this::finishedItsRuns));
        }
        return Stream.of(answers(), keepsData(), doesWork())
                .flatMap(Optional::stream)
                .toList();
    }

    private Claim finishedItsRuns() {
        return findings.stream()
                .filter(FindingType.NOT_SHOWN::matches)
                .findFirst()
                .map(doubt -> new Claim(Claim.DOES_WORK, Claim.NOT_SHOWN, doubt.text()))
                .orElse(new Claim(
                        Claim.DOES_WORK,
                        Claim.SHOWN,
                        "All its runs exited with 0"
                                + (round.check().isPresent() ? ", and your check passed afterwards." : ".")));
    }

    private Optional<Claim> answers() {
        List<String> services = job.groups.stream()
                .flatMap(group -> group.serviceNames.stream())
                .distinct()
                .toList();
        if (services.isEmpty()) {
            return Optional.empty();
        }
        List<String> answered = job.groups.stream()
                .flatMap(group -> group.probes().stream())
                .filter(probe -> !probe.speaks(ServiceProbe.Protocol.TCP))
                .distinct()
                .map(ServiceProbe::toString)
                .toList();
        String unasked = "No request asked service " + Phrases.some(services) + " for an answer. Give it a --request.";
        Claim otherwise = answered.isEmpty()
                ? new Claim(Claim.ANSWERS, Claim.NOT_SHOWN, unasked)
                : new Claim(Claim.ANSWERS, Claim.SHOWN, "It answered " + Phrases.some(answered) + ".");
        return failed(Claim.ANSWERS, one -> Findings.isAny(one, OF_ANSWERS)).or(() -> Optional.of(otherwise));
    }

    private Optional<Claim> keepsData() {
        List<GroupFacts> stateful =
                job.groups.stream().filter(one -> one.data.mayHaveState()).toList();
        Optional<Claim> lost = failed(Claim.KEEPS_DATA, finding -> FindingType.gravityOf(finding) == Gravity.LOSS);
        if (lost.isPresent() || stateful.isEmpty()) {
            return lost;
        }
        List<String> open = stateful.stream()
                .filter(one -> !one.data.isKept().orElse(false))
                .map(one -> one.group.toString())
                .toList();
        if (!open.isEmpty()) {
            return Optional.of(new Claim(
                    Claim.KEEPS_DATA,
                    Claim.NOT_SHOWN,
                    "Nothing shows that " + Phrases.some(open)
                            + " still has what it was given. Test that with --records."));
        }
        String records = findings.stream()
                .filter(FindingType.WRITES::matches)
                .map(Finding::text)
                .distinct()
                .collect(Collectors.joining(" "));
        return Optional.of(new Claim(
                Claim.KEEPS_DATA,
                Claim.SHOWN,
                records.isEmpty() ? "Its processes went on with the files that it had." : records));
    }

    private Optional<Claim> doesWork() {
        if (round.check().isPresent()) {
            return failed(Claim.DOES_WORK, FindingType.CHECK_FAILED::matches)
                    .or(() -> Optional.of(
                            round.check().get().lastError().isEmpty()
                                    ? new Claim(Claim.DOES_WORK, Claim.SHOWN, "Your check passed afterwards.")
                                    : new Claim(Claim.DOES_WORK, Claim.NOT_SHOWN, "Your check did not pass.")));
        }
        return job.groups.stream()
                .map(one -> one.group)
                .filter(group -> group.services().isEmpty())
                .findFirst()
                .map(group -> new Claim(
                        Claim.DOES_WORK,
                        Claim.NOT_SHOWN,
                        "Nothing looked at the work of " + group + ". Give it a --check."));
    }

    private Optional<Claim> failed(String id, Predicate<Finding> which) {
        return findings.stream()
                .filter(finding -> finding.kind().equals(Finding.FAILURE) && which.test(finding))
                .findFirst()
                .map(failure -> new Claim(id, Claim.FAILED, failure.text()));
    }
}
