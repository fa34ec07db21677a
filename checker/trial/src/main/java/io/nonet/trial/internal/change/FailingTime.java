package io.nonet.trial.internal.change;

import io.nonet.scenarios.workload.Answered;
import io.nonet.trial.internal.round.Requests;
import java.time.Duration;

/**
 * Measures for how long some or all requests to a service have failed.
 *
 * @param longest without a break
 * @param longestBegin when that began, on the timeline
 */
public record FailingTime(Duration total, Duration longest, long longestBegin, int failed, int all) {
    public static final FailingTime NONE = new FailingTime(Duration.ZERO, Duration.ZERO, 0, 0, 0);

    /** Failures that are closer together are one outage. */
    private static final long BREAK = Duration.ofSeconds(1).toNanos();

    /** An outage counts until its last request began, and this much longer. That request may have waited for no more than a restart. */
    private static final long LAST_REQUEST = Duration.ofMillis(100).toNanos();

    public static FailingTime of(Requests requests) {
        long total = 0;
        long longest = 0;
        long longestBegin = 0;
        long begin = 0;
        long counted = 0;
        long end = Long.MIN_VALUE;
        for (Answered request : requests.failed()) {
            if (request.startNanos() > end + BREAK) {
                begin = request.startNanos();
                counted = begin;
            }
            total += request.startNanos() + LAST_REQUEST - counted;
            counted = request.startNanos() + LAST_REQUEST;
            end = Math.max(end, Requests.end(request));
            if (counted - begin > longest) {
                longest = counted - begin;
                longestBegin = begin;
            }
        }
        return new FailingTime(
                Duration.ofNanos(total),
                Duration.ofNanos(longest),
                longestBegin,
                requests.failed().size(),
                requests.all().size());
    }

    /** Whether it is longer than another by more than a limit. Two runs of the same steps may differ by half. */
    public boolean exceeds(FailingTime usual, Duration limit) {
        return total.compareTo(usual.total.multipliedBy(3).dividedBy(2).plus(limit)) > 0;
    }
}
