package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.NOT_CHECKED;

import io.nonet.trial.internal.facts.JobFacts;
import io.nonet.trial.internal.round.Members;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It allows no pass for a job of which nothing was asked,
 * unless the user has asked about the service of another.
 */
final class NotChecked implements Rule<JobFacts> {
    @Override
    public void check(JobFacts job, Report report) {
        boolean isLeftOut = job.round.record.service().isPresent()
                && !job.round.record.traffic().isEmpty()
                && job.groups.stream().flatMap(one -> one.serviceNames.stream()).noneMatch(job.round.record::isAimedAt);
        if (job.wasAsked() || isLeftOut) {
            return;
        }
        boolean hasService = job.groups.stream()
                .flatMap(one -> one.group.services().stream())
                .anyMatch(Members::canAsk);
        String text = "The job is healthy again, but Nonet sent it no request and ran no check, so it may not work."
                + " Test that with " + (hasService ? "--request '[SERVICE] METHOD /PATH' or " : "")
                + "--check COMMAND.";
        report.leaveOpen(NOT_CHECKED, text);
        // Beside other jobs, the reason should name the group whose work nobody has looked at.
        if (job.round.record.jobs().size() == 1) {
            report.supersedes(WorkNotChecked.class);
        }
    }
}
