package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.UNHEALTHY;

import io.nonet.trial.internal.facts.JobFacts;

/** A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: the job did not get healthy again. */
final class Unhealthy implements Rule<JobFacts> {
    @Override
    public void check(JobFacts job, Report report) {
        job.record.unhealthy().ifPresent(words -> report.add(UNHEALTHY, "The job did not come back: " + words));
    }
}
