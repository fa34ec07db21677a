package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.MISSING_SERVICE;
import static io.nonet.trial.internal.finding.FindingType.NOT_CHECKED;
import static io.nonet.trial.internal.finding.FindingType.WORK_NOT_CHECKED;

import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.facts.JobFacts;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Members;
import io.nonet.trial.internal.round.ServiceProbe;
import java.util.List;

/** The rules that allow no pass if a round has not shown that the job works. */
final class GapRules {
    private GapRules() {}

    /** Allows no pass for a job that looks up a service in vain, unless the user has said what to ask of it. */
    static final class MissingService implements Rule<JobFacts> {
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

    /** Allows no pass if a group without a service was stopped, and no check has looked at its work. */
    static final class WorkNotChecked implements Rule<JobFacts> {
        @Override
        public void check(JobFacts job, Report report) {
            if (job.round.check.isEmpty() && !job.record.substitutes().standIns() && !job.record.isBatch()) {
                job.groups.stream()
                        .filter(one -> one.group.services().isEmpty()
                                && !one.events.all().isEmpty())
                        .findFirst()
                        .map(one ->
                                "The work of " + one.group + " was interrupted. It has no service, so no request shows"
                                        + " whether it lost any. Check that with --check COMMAND.")
                        .ifPresent(text -> report.leaveOpen(WORK_NOT_CHECKED, text));
            }
        }
    }

    /** Allows no pass for a job of which nothing was asked, unless the user has asked about the service of another. */
    static final class NotChecked implements Rule<JobFacts> {
        @Override
        public void check(JobFacts job, Report report) {
            boolean isLeftOut = job.round.record.service().isPresent()
                    && !job.round.record.traffic().isEmpty()
                    && job.groups.stream()
                            .flatMap(one -> one.serviceNames.stream())
                            .noneMatch(job.round.record::isAimedAt);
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

    /** The answers of other services say nothing of this one, and neither does a 404 to a request that Nonet has guessed. */
    static final class UnansweredService implements Rule<GroupFacts> {
        @Override
        public void check(GroupFacts facts, Report report) {
            // A release asks only the services that both versions have.
            if (facts.round.check.isPresent()
                    || facts.job.isBatch()
                    || facts.impact.has(DisturbanceEffect.CHANGES_FILE)) {
                return;
            }
            for (ServiceBlock service : facts.group.services()) {
                if (!facts.serviceNames.contains(service.name()) || !facts.round.record.isAimedAt(service.name())) {
                    continue;
                }
                List<ServiceProbe> sent = facts.round.record.traffic().stream()
                        .map(some -> some.probe())
                        .filter(probe -> probe.service().equals(service.name()))
                        .toList();
                // One without a port or a fixed name is only a label of a group that answers.
                if (sent.isEmpty() && (Members.canAsk(service) || facts.services.isEmpty())) {
                    report.add(
                            FindingType.UNANSWERED_SERVICE,
                            service.origin(),
                            "Service " + service.name()
                                    + " has answered no request of Nonet's. Test it with --check, or name another with --service.");
                } else if (!sent.isEmpty()
                        && sent.stream().allMatch(probe -> probe.call().isGuessed())) {
                    report.add(
                            FindingType.UNANSWERED_SERVICE,
                            service.origin(),
                            "Service " + service.name()
                                    + " answers GET " + sent.get(0).call().path()
                                    + " only with an error, such as 404. Give it a --request that succeeds, or a check of the type http.");
                }
            }
        }
    }
}
