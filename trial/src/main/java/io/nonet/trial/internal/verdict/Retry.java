package io.nonet.trial.internal.verdict;

import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.internal.FindingType;
import io.nonet.scenarios.workload.Answered;
import io.nonet.trial.internal.round.Limits;
import io.nonet.trial.internal.round.Requests;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What one retry would have made of the failed requests of a probe. The next request to another instance stands for it, which is the same
 * call a moment later.
 */
final class Retry {
    /** A request that began later says nothing about a retry. */
    private static final Duration AT_ONCE = Duration.ofMillis(500);

    private final Requests requests;

    Retry(Requests requests) {
        this.requests = requests;
    }

    /** Whether its retry has succeeded. A caller that has waited for its whole time limit has failed anyway. */
    boolean hides(Answered failed) {
        long end = Requests.end(failed);
        return !Requests.hasTimedOut(failed)
                && !Requests.foundNoInstance(failed)
                && requests.all().stream()
                        .dropWhile(next -> next.startNanos() < end)
                        .takeWhile(next -> next.startNanos() <= end + AT_ONCE.toNanos())
                        .filter(next -> !next.equals(failed))
                        .filter(next -> requests.probe().through().isPresent()
                                || !next.target().equals(failed.target()))
                        .findFirst()
                        .filter(next -> !next.isFailure())
                        .isPresent();
    }

    /** Empty unless requests have failed, and one retry would have hidden them all. */
    Optional<Finding> note(Limits limits) {
        List<Answered> failed = requests.failed();
        if (failed.isEmpty() || !failed.stream().allMatch(this::hides)) {
            return Optional.empty();
        }
        String seen = requests.probe() + ": one retry would have hidden "
                + (failed.size() == 1 ? "the failed request" : "all " + failed.size() + " failed requests")
                + ", since the next request succeeded.";
        return Optional.of(FindingType.RETRY.finding(
                seen + (limits.retries() ? "" : " If your callers try again, as proxies do, say so with --retry.")));
    }
}
