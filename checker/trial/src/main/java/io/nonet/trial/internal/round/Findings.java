package io.nonet.trial.internal.round;

import io.nonet.jobs.internal.model.Obstacle;
import io.nonet.jobs.internal.model.Origin;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.observe.Finding;
import io.nonet.observe.Location;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Details;
import io.nonet.observe.Subject;
import io.nonet.observe.Verdict;
import io.nonet.trial.internal.finding.FindingType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Helpers for findings, the entries of a job's test result. They attach lines of the job file to findings and advice, and tell whether
 * findings amount to a failure.
 */
public final class Findings {
    private Findings() {}

    /** Returns the finding placed at a block, unless it has its line already. */
    public static Finding at(Origin block, Finding finding) {
        return at(List.of(), block, finding);
    }

    /** Returns the finding placed at a block, and about that block if it is in one of these groups of a job. */
    public static Finding at(List<Group> groups, Origin block, Finding finding) {
        if (finding.location().isPresent() || finding.subject().isPresent()) {
            return finding;
        }
        return new Finding(
                finding.id(),
                finding.kind(),
                finding.text(),
                finding.duration(),
                finding.call(),
                location(block),
                subject(groups, block));
    }

    /** The group, task and service that a block is, or lies in; empty if it is in none of these groups of a job. */
    public static Optional<Subject> subject(List<Group> groups, Origin block) {
        Predicate<Origin> hasIt = outer -> block.equals(outer) || block.isIn(outer);
        for (Group group : groups) {
            if (hasIt.test(group.origin())) {
                Optional<String> task = group.block().tasks().stream()
                        .filter(own -> hasIt.test(own.origin()))
                        .map(TaskBlock::name)
                        .findFirst();
                Optional<String> service = group.block().allServices().stream()
                        .filter(own -> hasIt.test(own.origin()))
                        .map(ServiceBlock::name)
                        .findFirst();
                return Optional.of(new Subject(group.job(), Optional.of(group.name()), task, service));
            }
        }
        return Optional.empty();
    }

    /** Empty if its line is not known. */
    public static Optional<Location> location(Origin block) {
        return block.line() == 0 ? Optional.empty() : Optional.of(new Location(block.file(), block.line()));
    }

    /** An obstacle as a finding, at its first block. */
    public static Finding of(FindingType type, Obstacle obstacle) {
        Finding finding = type.finding(obstacle.text());
        return obstacle.blocks().isEmpty() ? finding : at(obstacle.blocks().get(0), finding);
    }

    public static boolean anyFailure(Collection<Finding> findings) {
        return findings.stream().anyMatch(finding -> finding.kind().equals(Finding.FAILURE));
    }

    public static List<String> texts(List<Finding> findings) {
        return findings.stream().map(Finding::text).toList();
    }

    public static boolean isGapOfData(Finding finding) {
        return isAny(
                finding,
                FindingType.UNMOUNTED_VOLUME,
                FindingType.STRANDED_VOLUME,
                FindingType.EMPTY_VOLUME,
                FindingType.WRITES_AT_STOP,
                FindingType.DATA_NOT_CHECKED,
                FindingType.NO_WRITES);
    }

    public static boolean isAny(Finding finding, FindingType... types) {
        return Stream.of(types).anyMatch(type -> type.matches(finding));
    }

    /** The reason of an inconclusive result, from the trouble and what failed meanwhile. */
    public static String excuse(String trouble, String failures) {
        return "The job may not be to blame: " + trouble
                + ". Is this computer or its network overloaded? Try again with less running on it.\n" + failures;
    }

    /** A failure that may not be the job's: inconclusive for this reason, and with only its notes. */
    public static JobTried inDoubt(JobTried failure, Finding reason) {
        return changed(failure, reason, true);
    }

    /** Returns the result with one more note. */
    public static JobTried with(JobTried result, Finding note) {
        return changed(result, note, false);
    }

    private static JobTried changed(JobTried result, Finding added, boolean inDoubt) {
        Details details = result.details().orElseThrow();
        List<Finding> findings = new ArrayList<>(details.findings());
        findings.removeIf(finding -> inDoubt && !finding.kind().equals(Finding.NOTE));
        findings.add(added);
        return new JobTried(
                result.disturbance(),
                inDoubt ? Verdict.INCONCLUSIVE : result.verdict(),
                inDoubt ? added.text() : result.reason(),
                result.requests(),
                result.failedRequests(),
                result.longestSilence(),
                result.backAfter(),
                result.leftOver(),
                inDoubt ? List.of() : result.advice(),
                Optional.of(new Details(
                        details.job(),
                        details.file(),
                        details.asked(),
                        details.notChecked(),
                        findings,
                        details.singles(),
                        details.conditions(),
                        inDoubt ? List.of() : details.claims())));
    }
}
