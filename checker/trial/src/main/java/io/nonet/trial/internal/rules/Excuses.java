package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.CHANGED_PORT;
import static io.nonet.trial.internal.finding.FindingType.CHECK_FAILED;
import static io.nonet.trial.internal.finding.FindingType.DEPENDENCY;
import static io.nonet.trial.internal.finding.FindingType.FAILED_REQUESTS;
import static io.nonet.trial.internal.finding.FindingType.GIVEN_UP;
import static io.nonet.trial.internal.finding.FindingType.HANGS;
import static io.nonet.trial.internal.finding.FindingType.IMAGE_PULL;
import static io.nonet.trial.internal.finding.FindingType.NOT_BACK;
import static io.nonet.trial.internal.finding.FindingType.NOT_SHOWN;
import static io.nonet.trial.internal.finding.FindingType.OUTAGE;
import static io.nonet.trial.internal.finding.FindingType.REMOVED_SERVICE;
import static io.nonet.trial.internal.finding.FindingType.TEMPLATE_GAVE_UP;
import static io.nonet.trial.internal.round.DisturbanceEffect.MAKES_UP_VALUES;

import io.nonet.jobs.internal.image.ClientPulls;
import io.nonet.jobs.internal.model.EventType;
import io.nonet.observe.Finding;
import io.nonet.trial.internal.facts.CalmRound;
import io.nonet.trial.internal.facts.JobFacts;
import io.nonet.trial.internal.facts.ReleaseFacts;
import io.nonet.trial.internal.facts.RoundFacts;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Findings;
import io.nonet.trial.internal.round.JobObservation;
import io.nonet.trial.internal.round.JobRecord;
import io.nonet.trial.internal.round.RoundRecord;
import io.nonet.trial.internal.round.Troubles;
import java.util.List;

/** The rules that discard failures which are not the job's fault, and advice which nobody can follow. */
final class Excuses {
    private Excuses() {}

    /** A rollback runs the old file, which nobody can change any more. */
    static final class OldFile implements Rule<JobFacts> {
        @Override
        public void check(JobFacts job, Report report) {
            if (job.impact.has(DisturbanceEffect.GOES_BACK)) {
                report.supersedesAdviceOf(Rule.class);
            }
        }
    }

    /** A job need not work with a value that Nonet has invented. */
    static final class MadeUpValue implements Rule<JobFacts> {
        @Override
        public void check(JobFacts job, Report report) {
            boolean isOwnProgram = !job.record.substitutes().standIns();
            if (job.impact.has(MAKES_UP_VALUES)
                    && isOwnProgram
                    && job.backAfter().isEmpty()) {
                String text = "The job does not work with Nonet's placeholder value, which may be right."
                        + " --stand-ins tests its templates alone.\n";
                report.excuseAll(NOT_SHOWN, text + report.failures());
            }
        }
    }

    /** A pull by a client is never the job's doing. */
    static final class ImagePull implements Rule<JobFacts> {
        @Override
        public void check(JobFacts job, Report report) {
            job.round
                    .events()
                    .filter(one -> one.is(EventType.PULLING_IMAGE) || one.is(EventType.FAILED_PULL))
                    .reduce((first, next) -> first.is(EventType.FAILED_PULL) ? first : next)
                    .map(pull -> "A client had to pull the image of " + pull.subject() + " meanwhile: " + pull.message()
                            + ". " + ClientPulls.REMEDY + ".\n")
                    .ifPresent(text -> report.excuseAll(IMAGE_PULL, text + report.failures()));
        }
    }

    /**
     * After trouble that no disturbance has caused, only the failures stand that it does not explain.
     *
     * <p>Safety violations, and what the job file alone decides, always stand. These are discarded: * <ul> <li>failed requests, an outage or a
     * failed check, if the job passes once the troubled time is excluded; <li>a wait that ran out, if the troubled time covers a quarter of it;
     * <li>all that follows after a task first ended, or was restarted by {@code check_restart}, in the troubled time; <li>all that follows
     * after Nomad has marked a client as down that Nonet had not disturbed. </ul>
     */
    static final class ClusterTrouble implements Rule<JobFacts> {
        private final Rule<JobFacts> failures;

        /** @param failures the rules that find failures */
        ClusterTrouble(Rule<JobFacts> failures) {
            this.failures = failures;
        }

        /** Half of the shortest time that requests get to succeed again. */
        private static final int FAILING_SECONDS = 15;

        @Override
        public void check(JobFacts job, Report report) {
            RoundRecord whole = job.round.record;
            if (whole.troubles().isEmpty()) {
                return;
            }
            Troubles troubles = whole.troubles().get();
            CalmRound calm = new CalmRound(whole, troubles);
            JobRecord calmJob = calm.record.jobs().get(whole.jobs().indexOf(job.record));
            Report ofCalm = Report.of(failures, new JobFacts(new RoundFacts(calm.record), calmJob));
            boolean failsByItsFile = job.releases.stream().anyMatch(ReleaseFacts::failsByItsFile);
            List<Finding> explained = report.findings(Finding.FAILURE)
                    .filter(one -> !failsByItsFile
                            && !FindingType.violatesSafety(one)
                            && !stands(FindingType.of(one.id()).orElseThrow(), whole, calm, ofCalm))
                    .toList();
            if (report.findings(Finding.FAILURE).allMatch(explained::contains)) {
                report.excuseAll(FindingType.CLUSTER_TROUBLE, Findings.excuse(troubles.words(), report.failures()));
            } else {
                report.excuse(
                        troubles.isTimed() ? explained : List.of(),
                        "There was trouble beside the disturbance, which does not explain this: " + troubles.words()
                                + ".");
            }
        }

        private static boolean stands(FindingType type, RoundRecord whole, CalmRound calm, Report ofCalm) {
            return switch (type) {
                // The files alone show these.
                case CHANGED_PORT, REMOVED_SERVICE -> true;
                // Nonet has brought about what these follow from, and the rest is in a file.
                case GIVEN_UP, TEMPLATE_GAVE_UP -> true;
                case UNSAFE_CHANGE ->
                    whole.jobs().stream().anyMatch(job -> job.observations().contains(new JobObservation.Evident()))
                            || !calm.explainsTheOutcome();
                case HANGS -> hasNoCheckRestart(whole) || !calm.explainsTheOutcome();
                // These are judged from requests, runs of the check and spans, and so from the calm part of those.
                case FAILED_REQUESTS, OUTAGE, CHECK_FAILED ->
                    ofCalm.findings(Finding.FAILURE).anyMatch(type::matches);
                case NOT_BACK -> calm.failingSeconds() >= FAILING_SECONDS;
                case DEPENDENCY -> calm.hasCallerFailed() || calm.hasCallerHungAlone();
                default -> !calm.explainsTheOutcome();
            };
        }

        private static boolean hasNoCheckRestart(RoundRecord whole) {
            return whole.groups().stream()
                    .filter(seen -> !seen.wasSpared())
                    .flatMap(seen -> seen.group().checks().stream())
                    .allMatch(check -> check.timeToRestart().isEmpty());
        }
    }
}
