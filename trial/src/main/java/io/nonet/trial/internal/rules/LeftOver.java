package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.LEFT_OVER;

import io.nonet.trial.internal.facts.JobFacts;

/** Services or processes have outlived their allocations. */
final class LeftOver implements Rule<JobFacts> {
    @Override
    public void check(JobFacts job, Report report) {
        job.record.leftovers().forEach(words -> report.add(LEFT_OVER, words));
    }
}
