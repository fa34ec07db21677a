package io.nonet.trial.internal.round;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The user's limits for a job's verdict, such as the time-out of a request and the longest acceptable outage.
 *
 * @param hold how much longer each fault is kept
 * @param maxOutage how long a service or a single instance may be down; empty if the user did not say
 * @param caches the services, and the paths in tasks, whose data may be lost
 * @param retries whether callers try a request that has failed once more
 * @param recovery whether a single instance may be down for as long as Nomad takes to bring it back
 */
public record Limits(
        Duration requestTimeout,
        Duration hold,
        Optional<Duration> maxOutage,
        Set<String> caches,
        boolean retries,
        boolean recovery) {
    public static final Limits DEFAULT =
            new Limits(Duration.ofSeconds(3), Duration.ZERO, Optional.empty(), Set.of(), false, false);

    private static final Duration FOR_A_BUSY_MACHINE = Duration.ofSeconds(2);

    public Limits {
        caches = Collections.unmodifiableSet(new TreeSet<>(caches));
    }

    public Limits withRequestTimeout(Duration timeout) {
        return new Limits(timeout, hold, maxOutage, caches, retries, recovery);
    }

    public Limits withRecovery() {
        return new Limits(requestTimeout, hold, maxOutage, caches, retries, true);
    }

    Limits withAnyOutage() {
        return new Limits(
                requestTimeout, hold, maxOutage.or(() -> Optional.of(Duration.ofDays(1))), caches, retries, recovery);
    }

    /** Whether one of the caches is a path, and not a service. */
    public static boolean isPath(String cache) {
        return cache.contains("/");
    }

    /** Whether a file is a cache, or lies in one. */
    public boolean isInCache(String path) {
        return caches.stream()
                .filter(Limits::isPath)
                .map(cache -> cache.replaceFirst("/+$", "") + "/")
                .anyMatch((path + "/")::startsWith);
    }

    /** How long a client may go without an answer though other instances work: it waits for one, and then asks the next. */
    public Duration oneLostRequest() {
        return requestTimeout.plus(FOR_A_BUSY_MACHINE);
    }

    public Duration acceptableOutage() {
        return maxOutage.orElse(DEFAULT.oneLostRequest());
    }

    /** Returns that time for clients of which one waited this long for an answer, since all may have been waiting so. */
    Duration acceptableSilence(Duration slowestRequest) {
        return maxOutage.orElse(Collections.max(List.of(acceptableOutage(), slowestRequest.plus(FOR_A_BUSY_MACHINE))));
    }

    public boolean isTooLong(Duration outage) {
        return outage.compareTo(acceptableOutage()) > 0;
    }

    /** Whether an outage is too long, which has no limit unless the user gave one. */
    public boolean exceedsMaxOutage(Duration outage) {
        return maxOutage.isPresent() && isTooLong(outage);
    }

    /** The end of a sentence about an outage that was too long; empty if the user has set no limit. */
    public String tooLong() {
        return maxOutage
                .map(limit -> "; --max-outage is " + Phrases.seconds(limit))
                .orElse("");
    }

    /** How long to wait for something that usually takes at most this time, if the user accepts outages. */
    public Duration extend(Duration usual) {
        return usual.plus(maxOutage.orElse(Duration.ZERO));
    }
}
