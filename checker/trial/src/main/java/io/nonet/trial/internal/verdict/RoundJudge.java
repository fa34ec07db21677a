package io.nonet.trial.internal.verdict;

import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Details;
import io.nonet.observe.Observation.JobTried.Single;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.facts.JobFacts;
import io.nonet.trial.internal.facts.ReleaseFacts;
import io.nonet.trial.internal.facts.RoundFacts;
import io.nonet.trial.internal.facts.ToleranceWords;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.JobObservation;
import io.nonet.trial.internal.round.JobRecord;
import io.nonet.trial.internal.round.RoundRecord;
import io.nonet.trial.internal.rules.Report;
import io.nonet.trial.internal.rules.Rules;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Gives the verdict on the jobs after one round, which is one run of a disturbance such as a drain. It depends on nothing but the
 * {@link RoundRecord}:
 *
 * <pre>
 * record ─▶ facts ─▶ {@link Rules} ─▶ report ─▶ result
 * </pre>
 */
public final class RoundJudge {
    private RoundJudge() {}

    /** One result for each job. */
    public static List<JobTried> verdicts(RoundRecord round) {
        return JobFacts.jobs(new RoundFacts(round)).stream()
                .map(job -> result(job, Rules.check(job)))
                .toList();
    }

    /** Which requests to the job of a result may fail, and why, in a few words. */
    public static String mayFail(RoundRecord round, JobTried result) {
        String id = result.details().orElseThrow().job();
        JobRecord job = round.jobs().stream()
                .filter(one -> one.id().equals(id))
                .findFirst()
                .orElseThrow();
        return ToleranceWords.words(new JobFacts(new RoundFacts(round), job), result);
    }

    private static JobTried result(JobFacts job, Report report) {
        Coverage coverage = Coverage.of(job);
        return new JobTried(
                job.round.record.disturbance(),
                report.verdict(),
                report.reason().orElse(job.round.record.evidence()),
                job.services.stream().map(one -> one.requests.all().size()).reduce(Integer::sum),
                job.services.stream().map(one -> one.failed.size()).reduce(Integer::sum),
                job.longestSilence(),
                job.backAfter(),
                job.record.leftovers(),
                report.advice(),
                Optional.of(new Details(
                        job.record.id(),
                        job.record.file(),
                        coverage.asked(),
                        coverage.notChecked(),
                        report.findings(),
                        job.groups.stream()
                                .filter(group -> group.isSingle)
                                .map(group -> single(group, report))
                                .toList(),
                        Optional.empty(),
                        Claims.of(job, report))));
    }

    private static Single single(GroupFacts facts, Report report) {
        boolean cameBack = facts.answersAgain()
                && (facts.job.unhealthy().isEmpty() || facts.seen.hasHealthy())
                && facts.job.observations().stream()
                        .noneMatch(seen -> seen instanceof JobObservation.Looping loop
                                && loop.group().equals(facts.group.name()))
                // Nonet itself has ended that hang.
                && (facts.seen.wasSpared() || !report.found(FindingType.HANGS))
                && facts.release.stream().allMatch(ReleaseFacts::comesBack);
        Duration computed = facts.release.map(ReleaseFacts::computedOutage).orElse(Duration.ZERO);
        return new Single(facts.group.name(), facts.downFor.plus(computed), cameBack, facts.data.isKept());
    }
}
