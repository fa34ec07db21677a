package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.CHECK_FAILED;
import static io.nonet.trial.internal.finding.FindingType.NOT_SHOWN;

import io.nonet.trial.internal.facts.CheckFacts;
import io.nonet.trial.internal.facts.JobFacts;
import io.nonet.trial.internal.round.CheckRecord.Run;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Phrases;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: the user's check has failed. Where
 * that is tolerated, it is only noted.
 */
final class FailedCheck implements Rule<JobFacts> {
    @Override
    public void check(JobFacts job, Report report) {
        if (job.round.check.isEmpty()) {
            return;
        }
        CheckFacts check = job.round.check.get();
        Optional<String> last = check.record().lastError();
        if (check.hadMadeUpValue()) {
            String text = "Your check fails with the value that Nonet made up, which may be right: ";
            report.add(NOT_SHOWN, text + last.orElseThrow());
            return;
        }
        List<Run> during = check.record().during();
        if (job.impact.kind() == Kind.OUTAGE && !CheckFacts.errors(during).isEmpty()) {
            report.add(CHECK_FAILED.excused(howOften(during), Optional.empty()));
        }
        last.ifPresent(error -> report.add(CHECK_FAILED, "your check failed after the disturbance: " + error));
        CheckFacts.errors(check.runs()).stream().findFirst().ifPresent(first -> {
            Duration time = check.longestFailure();
            boolean isTooLong = check.mayFail() && check.limits().isTooLong(time);
            String text = howOften(check.runs()) + ", for " + Phrases.seconds(time) + " in a row"
                    + (isTooLong ? check.limits().tooLong() : "") + ". The first time: " + first;
            boolean counts = check.hasFailedTooMuch();
            report.add(counts ? CHECK_FAILED.finding(text, time) : CHECK_FAILED.excused(text, Optional.of(time)));
        });
    }

    private static String howOften(List<Run> runs) {
        return "your check failed in " + CheckFacts.errors(runs).size() + " of " + runs.size()
                + " runs before the jobs were back";
    }
}
