package io.nonet.trial.internal.rules;

import io.nonet.trial.internal.facts.JobFacts;
import io.nonet.trial.internal.round.DisturbanceEffect;

/** A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. A rollback runs the old file, which nobody can change any more. */
final class OldFile implements Rule<JobFacts> {
    @Override
    public void check(JobFacts job, Report report) {
        if (job.impact.has(DisturbanceEffect.GOES_BACK)) {
            report.supersedesAdviceOf(Rule.class);
        }
    }
}
