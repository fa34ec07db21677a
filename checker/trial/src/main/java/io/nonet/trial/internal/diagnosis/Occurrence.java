package io.nonet.trial.internal.diagnosis;

import io.nonet.observe.Advice;
import io.nonet.observe.Diagnosis.Evidence;
import io.nonet.observe.Diagnosis.Severity;
import io.nonet.observe.Finding;
import io.nonet.observe.Location;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Details;
import io.nonet.observe.Observation.JobTried.Single;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.finding.FindingType.Gravity;
import io.nonet.trial.internal.round.Findings;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The findings and advice in one disturbance's result that belong to the same problem of a job. A disturbance is one test of a running job,
 * such as a drain.
 *
 * @param findings at least one, the worst first
 */
record Occurrence(
        JobTried result, Severity severity, List<Finding> findings, List<Finding> causes, List<Advice> advice) {
    static final Comparator<Occurrence> WORST_FIRST = Comparator.comparing(Occurrence::severity)
            .thenComparing(Occurrence::isUnexplained)
            // Its lines are those of the old file, which nobody changes any more.
            .thenComparing(one -> one.result().disturbance().equals(Disturbance.ROLLBACK.label()))
            .thenComparing(
                    one -> one.result().longestSilence().orElse(Duration.ZERO).negated());

    static String job(JobTried result) {
        return result.details().map(Details::job).orElse("");
    }

    static Stream<Single> singles(JobTried result) {
        return result.details().stream().flatMap(details -> details.singles().stream());
    }

    /** The longest of a single instance; empty if the job has none. */
    static Optional<Duration> downtime(JobTried result) {
        return singles(result).map(Single::downFor).max(Comparator.naturalOrder());
    }

    /** Whether the two are of one problem. */
    boolean isLike(Occurrence other) {
        Finding first = findings.get(0);
        if (!job(result).equals(job(other.result))) {
            return false;
        } else if (severity == Severity.SINGLE_DOWNTIME || other.severity == Severity.SINGLE_DOWNTIME) {
            return severity == other.severity;
        } else if (severity == Severity.LOSES_DATA || other.severity == Severity.LOSES_DATA) {
            return severity == other.severity && areOfOneBlock(first, other.findings.get(0));
        } else if (!causes.isEmpty() || !other.causes.isEmpty()) {
            return causes.stream().anyMatch(cause -> isAmong(cause, other.causes));
        } else if (!advice.isEmpty() || !other.advice.isEmpty()) {
            return !Collections.disjoint(advisedLines(), other.advisedLines());
        }
        return isAmong(first, other.findings.subList(0, 1));
    }

    /** Whether another round has the same finding, although its instances, counts and times differ. */
    static boolean isAmong(Finding finding, List<Finding> others) {
        // One group can have several of these, and their texts tell only of its settings.
        boolean hasVariants = Findings.isAny(finding, FindingType.RUN_POLICY, FindingType.WAITS_FOR_DEPENDENCY);
        return others.stream()
                .anyMatch(other -> hasVariants
                        ? other.equals(finding)
                        : other.id().equals(finding.id()) && areOfOneBlock(finding, other));
    }

    /** The line tells two templates of a task apart. But in a job's old version the same block has another line. */
    private static boolean areOfOneBlock(Finding one, Finding other) {
        boolean areInOneFile =
                one.location().map(Location::file).equals(other.location().map(Location::file));
        return one.subject().equals(other.subject())
                && (!areInOneFile || one.location().equals(other.location()));
    }

    private List<String> advisedLines() {
        return advice.stream().map(Advice::lines).toList();
    }

    private boolean isUnexplained() {
        return severity != Severity.SINGLE_DOWNTIME && causes.isEmpty() && advice.isEmpty();
    }

    Evidence evidence() {
        return new Evidence(
                result.disturbance(),
                findings,
                Stream.concat(result.findings().stream().filter(this::isExplainedBy), causes.stream())
                        .toList(),
                downtime(result),
                Optional.empty());
    }

    private boolean isExplainedBy(Finding note) {
        return FindingType.gravityOf(note) == Gravity.CONTEXT
                && switch (severity) {
                    case LOSES_DATA, DATA_AT_RISK -> false;
                    case NEVER_RECOVERS -> !FindingType.DOWNTIME.matches(note);
                    default -> true;
                };
    }
}
