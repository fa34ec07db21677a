package io.nonet.trial.internal.verdict;

import io.nonet.observe.Finding;
import io.nonet.observe.Observation.JobTried.Claim;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.facts.JobFacts;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.finding.FindingType.Gravity;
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
 * Says which of three claims one disturbance has verified about a job: that it answers requests, keeps its data, and does its work. Each
 * needs evidence of its own. A claim applies only if the job has a service, may have state, or has work that no request shows.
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
        List<ServiceProbe> sent = job.groups.stream()
                .flatMap(group -> group.probes().stream())
                .distinct()
                .toList();
        List<String> answered = sent.stream()
                .filter(probe -> !probe.speaks(ServiceProbe.Protocol.TCP)
                        && !probe.call().isGuessed())
                .map(ServiceProbe::toString)
                .toList();
        Optional<Claim> otherwise = unshown(
                        Claim.ANSWERS,
                        one -> Findings.isAny(one, FindingType.UNANSWERED_SERVICE, FindingType.NOT_CHECKED))
                .or(() -> Optional.of(
                                new Claim(Claim.ANSWERS, Claim.SHOWN, "It answered " + Phrases.some(answered) + "."))
                        .filter(any -> !answered.isEmpty()))
                .or(() -> Optional.of(new Claim(
                                Claim.CONNECTS,
                                Claim.SHOWN,
                                "It accepted TCP connections. To test its answers, give it a --request."))
                        .filter(any -> !sent.isEmpty()));
        return failed(Claim.ANSWERS, one -> Findings.isAny(one, OF_ANSWERS)).or(() -> otherwise);
    }

    private Optional<Claim> keepsData() {
        List<GroupFacts> stateful =
                job.groups.stream().filter(one -> one.data.mayHaveState()).toList();
        Optional<Claim> lost = failed(Claim.KEEPS_DATA, finding -> FindingType.gravityOf(finding) == Gravity.LOSS);
        if (lost.isPresent() || stateful.isEmpty()) {
            return lost;
        }
        Optional<Claim> open = unshown(Claim.KEEPS_DATA, Findings::isGapOfData);
        // Where nothing has restarted, or the user's check has looked at the data, there is nothing to claim.
        if (open.isPresent()
                || !stateful.stream().allMatch(one -> one.data.isKept().orElse(false))) {
            return open;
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
        boolean hasWorker =
                job.groups.stream().anyMatch(one -> one.group.services().isEmpty());
        return unshown(
                Claim.DOES_WORK,
                one -> hasWorker && Findings.isAny(one, FindingType.WORK_NOT_CHECKED, FindingType.NOT_CHECKED));
    }

    /** A claim is open only by a gap, so that no pass stands beside it. */
    private Optional<Claim> unshown(String id, Predicate<Finding> gap) {
        return findings.stream().filter(gap).findFirst().map(one -> new Claim(id, Claim.NOT_SHOWN, one.text()));
    }

    private Optional<Claim> failed(String id, Predicate<Finding> which) {
        return findings.stream()
                .filter(finding -> finding.kind().equals(Finding.FAILURE) && which.test(finding))
                .findFirst()
                .map(failure -> new Claim(id, Claim.FAILED, failure.text()));
    }
}
