package io.nonet.jobs.internal.running;

import io.nonet.scenarios.workload.Answered;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A time in which some or all requests to a service have failed. It lasts from the start of its first failed request to the end of its last.
 *
 * @param begin like {@code end}, a moment of the timeline
 */
record Outage(long begin, long end) {
    /** Failures that are closer together are one outage, so that one broken instance among good ones makes one. */
    static final long BREAK = Duration.ofSeconds(1).toNanos();

    /** Oldest first. */
    static List<Outage> in(List<Answered> requests) {
        List<Outage> outages = new ArrayList<>();
        for (Answered failed : requests.stream()
                .filter(Answered::isFailure)
                .sorted(Comparator.comparingLong(Answered::startNanos))
                .toList()) {
            // A request without an instance takes no time.
            Outage own = new Outage(failed.startNanos(), Math.max(failed.endNanos(), failed.startNanos() + 1));
            if (!outages.isEmpty() && own.begin <= outages.getLast().end + BREAK) {
                Outage earlier = outages.removeLast();
                own = new Outage(earlier.begin, Math.max(earlier.end, own.end));
            }
            outages.add(own);
        }
        return outages;
    }

    Duration length() {
        return Duration.ofNanos(end - begin);
    }

    /** Whether this many requests have succeeded after it. */
    boolean isFollowedBy(int good, List<Answered> requests) {
        return requests.stream()
                        .filter(one -> !one.isFailure() && one.startNanos() >= end)
                        .count()
                >= good;
    }
}
