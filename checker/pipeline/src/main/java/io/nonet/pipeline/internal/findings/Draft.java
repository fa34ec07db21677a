package io.nonet.pipeline.internal.findings;

import io.nonet.jobs.internal.model.Obstacle;
import io.nonet.jobs.internal.model.Origin;
import io.nonet.observe.Advice;
import io.nonet.observe.Diagnosis.Problem;
import io.nonet.observe.Finding;
import io.nonet.observe.Location;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Details;
import io.nonet.pipeline.internal.report.JobFinding;
import io.nonet.pipeline.internal.report.JobFinding.Kind;
import io.nonet.pipeline.internal.repository.Accepted;
import io.nonet.pipeline.internal.repository.Reasons;
import io.nonet.trial.internal.finding.FindingType;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A finding about a job while it is being built. It does not yet have its lines in the job file, its problem, or the entry of
 * {@code nonet.yaml} that accepts it.
 *
 * @param excerpt see {@link JobFinding}
 * @param file the name of its job's file; empty if it is not known
 * @param blocks the lines of those that it is about
 * @param parts what the judge has found for it
 */
record Draft(
        FindingType type,
        Kind kind,
        String step,
        String text,
        String excerpt,
        String file,
        List<Integer> blocks,
        List<Finding> parts,
        List<Advice> advice) {
    static Draft ofObstacle(FindingType type, String step, String file, Obstacle reason) {
        List<Integer> blocks = reason.blocks().stream().map(Origin::line).toList();
        return new Draft(
                type, kindOf(type), step, reason.text(), Reasons.excerpt(reason), file, blocks, List.of(), List.of());
    }

    /** Makes the draft of a trial's finding that belongs to no disturbance. */
    static Draft ofStart(Finding finding) {
        List<Origin> blocks = finding.location().stream()
                .map(at -> new Origin("", at.file(), at.line()))
                .toList();
        String file = finding.location().map(Location::file).orElse("");
        return ofObstacle(
                typeOf(finding),
                JobFinding.START,
                file,
                Obstacle.of(finding.text()).about(blocks));
    }

    /** Makes the draft for a gap of the whole trial. */
    static Draft ofGap(Finding gap) {
        return new Draft(
                typeOf(gap),
                Kind.DOUBT,
                JobFinding.GAPS,
                gap.text(),
                Accepted.subjectOf(gap),
                gap.location().map(Location::file).orElse(""),
                gap.location().stream().map(Location::line).toList(),
                List.of(gap),
                List.of());
    }

    /** @param subject such as {@code service web}; may be empty */
    static Draft ofRound(FindingType type, JobTried tried, String text, String subject, List<Finding> parts) {
        List<Integer> blocks = Stream.concat(
                        tried.advice().stream().map(Advice::location),
                        parts.stream().map(Finding::location))
                .flatMap(Optional::stream)
                .map(Location::line)
                .toList();
        String file = tried.details().map(Details::file).orElse("");
        return new Draft(type, kindOf(type), tried.disturbance(), text, subject, file, blocks, parts, tried.advice());
    }

    /** Makes the draft for a problem that has not decided the verdict, such as a risk to data. */
    static Draft warningOf(Problem problem) {
        Finding finding = problem.finding();
        return new Draft(
                typeOf(finding),
                Kind.WARNING,
                problem.disturbances().get(0),
                finding.text(),
                "",
                problem.file(),
                List.of(),
                List.of(finding),
                List.of());
    }

    static FindingType typeOf(Finding finding) {
        return FindingType.of(finding.id()).orElseThrow();
    }

    private static Kind kindOf(FindingType type) {
        return type.gravity().isFailure() ? Kind.FAILURE : Kind.DOUBT;
    }

    boolean isOfDisturbance() {
        return JobFinding.isDisturbance(step);
    }

    /** Whether it stands for what was found in a step. The failure of a start stands for all of its problems. */
    boolean standsFor(String otherStep, Finding found) {
        if (step.equals(JobFinding.GAPS)) {
            return type.matches(found) && parts.get(0).subject().equals(found.subject());
        }
        return step.equals(otherStep)
                && (isOfDisturbance() ? parts.contains(found) : kind == Kind.FAILURE || type.matches(found));
    }

    Optional<String> acceptedBecause(List<Accepted> accepted) {
        return accepted.stream()
                .filter(entry -> entry.covers(type.id(), step, text, excerpt))
                .map(Accepted::reason)
                .findFirst();
    }
}
