package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.WORK_NOT_CHECKED;

import io.nonet.trial.internal.facts.JobFacts;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It allows no pass if a group without a service was stopped,
 * and no check has looked at its work.
 */
final class WorkNotChecked implements Rule<JobFacts> {
    @Override
    public void check(JobFacts job, Report report) {
        if (job.round.check.isEmpty() && !job.record.substitutes().standIns() && !job.record.isBatch()) {
            job.groups.stream()
                    .filter(one ->
                            one.group.services().isEmpty() && !one.events.all().isEmpty())
                    .findFirst()
                    .map(one -> "The work of " + one.group + " was interrupted. It has no service, so no request shows"
                            + " whether it lost any. Check that with --check COMMAND.")
                    .ifPresent(text -> report.leaveOpen(WORK_NOT_CHECKED, text));
        }
    }
}
