package io.nonet.trial.internal.rules;

import static io.nonet.observe.internal.FindingType.NOT_CHECKED;

import io.nonet.trial.internal.facts.JobFacts;
import io.nonet.trial.internal.round.ServiceProbe;

/** No yes for a job of which nothing was asked. */
final class NotChecked implements Rule<JobFacts> {
    @Override
    public void check(JobFacts job, Report report) {
        if (job.wasAsked()) {
            return;
        }
        boolean hasService = job.groups.stream()
                .flatMap(one -> one.group.services().stream())
                .anyMatch(ServiceProbe::canAsk);
        String text = "The job is healthy again, but Nonet sent it no request and ran no check, so it may not work."
                + " Test that with " + (hasService ? "--request '[SERVICE] METHOD /PATH' or " : "")
                + "--check COMMAND.";
        report.leaveOpen(NOT_CHECKED, text);
        // Beside other jobs, interrupted work forbids the yes that their answers would give.
        if (job.round.record.jobs().size() == 1) {
            report.supersedes(WorkNotChecked.class);
        }
    }
}
