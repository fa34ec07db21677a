package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.NOT_SHOWN;
import static io.nonet.trial.internal.round.DisturbanceEffect.MAKES_UP_VALUES;

import io.nonet.trial.internal.facts.JobFacts;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It discards failures that are not the job's fault: a job
 * need not work with a value that Nonet has invented.
 */
final class MadeUpValue implements Rule<JobFacts> {
    @Override
    public void check(JobFacts job, Report report) {
        boolean isOwnProgram = !job.record.substitutes().standIns();
        if (job.impact.has(MAKES_UP_VALUES) && isOwnProgram && job.backAfter().isEmpty()) {
            String text = "The job does not work with Nonet's placeholder value, which may be right."
                    + " --stand-ins tests its templates alone.\n";
            report.excuseAll(NOT_SHOWN, text + report.failures());
        }
    }
}
