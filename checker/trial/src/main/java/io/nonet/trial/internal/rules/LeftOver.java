package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.LEFT_OVER;

import io.nonet.trial.internal.facts.JobFacts;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: services or processes have outlived
 * their allocations.
 */
final class LeftOver implements Rule<JobFacts> {
    @Override
    public void check(JobFacts job, Report report) {
        job.record.leftovers().forEach(words -> report.add(LEFT_OVER, words));
    }
}
