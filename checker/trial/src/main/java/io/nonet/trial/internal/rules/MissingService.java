package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.MISSING_SERVICE;

import io.nonet.trial.internal.facts.JobFacts;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It allows no pass for a job that looks up a service in vain,
 * unless the user has said what to ask of it.
 */
final class MissingService implements Rule<JobFacts> {
    @Override
    public void check(JobFacts job, Report report) {
        boolean isAskedByUser =
                job.round.check.isPresent() || job.services.stream().anyMatch(one -> one.probe.isChosen());
        if (!job.record.missingServices().isEmpty() && !isAskedByUser) {
            String remedy = "\nIf the job works without it, show that with --request or --check.";
            report.leaveOpen(MISSING_SERVICE, String.join("\n", job.record.missingServices()) + remedy);
        }
    }
}
