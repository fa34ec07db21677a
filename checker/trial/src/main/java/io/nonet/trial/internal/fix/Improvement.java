package io.nonet.trial.internal.fix;

import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Verdict;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.finding.FindingType.Gravity;
import java.time.Duration;
import java.util.Comparator;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * Says whether a job does better or worse with a change that {@code nonet try --fix} has made. Of several results, the one that is listed
 * first here counts.
 */
enum Improvement {
    /** It fails where it did not, or fails in a graver way. */
    WORSE,
    BETTER,
    /** It fails in the same way, but far longer or more often. */
    SOMEWHAT_WORSE,
    SOMEWHAT_BETTER,
    /** One of the two results is inconclusive. */
    UNKNOWN,
    NONE;

    /** Two runs of one file differ, too. An outage must shrink to a half and by this much. */
    private static final Duration CLEAR_TIME = Duration.ofSeconds(5);
    /** And the failed requests to a quarter and by this many. */
    private static final int CLEAR_REQUESTS = 50;

    /** Compares the results for one job in one disturbance. */
    static Improvement of(JobTried without, JobTried with) {
        if (!isConclusive(without) || !isConclusive(with)) {
            return UNKNOWN;
        }
        if (gravity(with) != gravity(without)) {
            return isGraver(without, with) ? BETTER : WORSE;
        }
        return isMilder(with, without) == isMilder(without, with)
                ? NONE
                : isMilder(with, without) ? SOMEWHAT_BETTER : SOMEWHAT_WORSE;
    }

    static Improvement ofAll(Stream<Improvement> each) {
        return each.min(Comparator.naturalOrder()).orElse(NONE);
    }

    boolean helps() {
        return this == BETTER || this == SOMEWHAT_BETTER;
    }

    /** The id of a result's job. */
    static String job(JobTried result) {
        return result.details().orElseThrow().job();
    }

    static boolean isConclusive(JobTried result) {
        return result.verdict() == Verdict.PASSED || result.verdict() == Verdict.FAILED || result.cameBackUnchecked();
    }

    /** Returns the gravity of its gravest failure. */
    private static Gravity gravity(JobTried result) {
        if (result.verdict() != Verdict.FAILED) {
            return Gravity.DETAIL;
        }
        return result.findings().stream()
                .map(FindingType::gravityOf)
                .reduce(Gravity.TEMPORARY, BinaryOperator.minBy(Comparator.naturalOrder()));
    }

    static boolean isGraver(JobTried one, JobTried other) {
        return gravity(one).compareTo(gravity(other)) < 0;
    }

    static boolean losesData(JobTried result) {
        return gravity(result) == Gravity.LOSS;
    }

    private static boolean isMilder(JobTried one, JobTried other) {
        if (one.verdict() != Verdict.FAILED) {
            // A survivor gets advice only if it was lucky, or a bad release has left harm behind.
            return one.advice().isEmpty() && !other.advice().isEmpty();
        }
        int few = one.failedRequests().orElse(0);
        int many = other.failedRequests().orElse(0);
        return (few * 4L <= many && few + CLEAR_REQUESTS <= many)
                || (outage(one).multipliedBy(2).compareTo(outage(other)) <= 0
                        && outage(one).plus(CLEAR_TIME).compareTo(outage(other)) <= 0);
    }

    /** The longest time in which a service did not answer, or a single instance was down. */
    static Duration outage(JobTried result) {
        return Stream.concat(
                        result.longestSilence().stream(),
                        result.details().stream()
                                .flatMap(details -> details.singles().stream())
                                .map(JobTried.Single::downFor))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }
}
