package io.nonet.cli.trial;

import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.Verdict;
import java.time.Duration;
import java.util.Comparator;
import java.util.Set;
import java.util.stream.Stream;

/** How a job fares with a change, compared with how it fared without. Of several results, the one that is listed first here counts. */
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

    private static final Set<String> LOSSES = Set.of("writes-lost", "data-left-behind", "data-not-used", "data-shrunk");
    /** The failures that end by themselves. */
    private static final Set<String> PASSING = Set.of("failed-requests", "outage", "check-failed", "dependency");

    /** Two runs of one file differ, too. An outage must shrink to a half and by this much. */
    private static final Duration CLEAR_TIME = Duration.ofSeconds(5);
    /** And the failed requests to a quarter and by this many. */
    private static final int CLEAR_REQUESTS = 50;

    /** For one job in one disturbance. */
    static Improvement of(JobTried without, JobTried with) {
        if (!isConclusive(without) || !isConclusive(with)) {
            return UNKNOWN;
        }
        if (gravity(with) != gravity(without)) {
            return gravity(with) < gravity(without) ? BETTER : WORSE;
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

    static boolean isConclusive(JobTried result) {
        return result.verdict() == Verdict.PASSED || result.verdict() == Verdict.FAILED || result.cameBackUnchecked();
    }

    /** From 0 for no failure to 3 for lost data. */
    static int gravity(JobTried result) {
        return result.verdict() != Verdict.FAILED
                ? 0
                : result.findings().stream()
                        .filter(finding -> finding.kind().equals(Finding.FAILURE))
                        .mapToInt(finding -> LOSSES.contains(finding.id()) ? 3 : PASSING.contains(finding.id()) ? 1 : 2)
                        .max()
                        .orElse(1);
    }

    static boolean losesData(JobTried result) {
        return gravity(result) == 3;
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
