package io.nonet.trial.internal.diagnosis;

import io.nonet.observe.Diagnosis.Evidence;
import io.nonet.observe.Diagnosis.Severity;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Advice;
import io.nonet.observe.Observation.JobTried.Details;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.Observation.JobTried.Single;
import io.nonet.observe.internal.FindingType;
import io.nonet.observe.internal.FindingType.Gravity;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The part of a disturbance's result that is about one problem.
 *
 * @param findings at least one, the worst first
 */
record Occurrence(
        JobTried result, Severity severity, List<Finding> findings, List<Finding> causes, List<Advice> advice) {
    static final Comparator<Occurrence> WORST_FIRST = Comparator.comparing(Occurrence::severity)
            .thenComparing(Occurrence::isUnexplained)
            .thenComparing(
                    one -> one.result().longestSilence().orElse(Duration.ZERO).negated());

    static String job(JobTried result) {
        return result.details().map(Details::job).orElse("");
    }

    static Stream<Single> singles(JobTried result) {
        return result.details().stream().flatMap(details -> details.singles().stream());
    }

    /** What a finding has in common with the same one in another round, whose instances, counts and times differ. */
    static List<?> identity(Finding finding) {
        return List.of(finding.id(), finding.subject(), finding.location());
    }

    /** Whether the two are of one problem. */
    boolean isLike(Occurrence other) {
        return job(result).equals(job(other.result)) && !Collections.disjoint(explanations(), other.explanations());
    }

    private List<?> explanations() {
        Finding first = findings.get(0);
        if (severity == Severity.SINGLE_DOWNTIME) {
            return List.of(severity);
        } else if (severity == Severity.LOSES_DATA) {
            return List.of(List.of(severity, first.subject(), first.location()));
        } else if (!causes.isEmpty()) {
            return causes.stream().map(Occurrence::identity).toList();
        } else if (!advice.isEmpty()) {
            return advice.stream().map(Advice::lines).toList();
        }
        return List.of(identity(first));
    }

    private boolean isUnexplained() {
        return severity != Severity.SINGLE_DOWNTIME && causes.isEmpty() && advice.isEmpty();
    }

    Evidence evidence() {
        return new Evidence(
                result.disturbance(),
                findings,
                Stream.concat(causes.stream(), result.findings().stream().filter(this::isExplainedBy))
                        .toList(),
                singles(result).map(Single::downFor).max(Comparator.naturalOrder()),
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
