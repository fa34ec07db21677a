package io.nonet.digitalocean.internal.api;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/** Spaces the calls of one account, so that no more than four reach the API within a second. Thread-safe. */
final class Throttle {
    /** The time between the starts of two calls. It allows 200 calls a minute, and the API 250. */
    private static final Duration INTERVAL = Duration.ofMillis(300);
    /** The most calls that reach the API within a second, even if some are delayed on their way. */
    private static final int MOST_PER_SECOND = 4;

    private final Pauses pauses;
    /** When the last calls ended, oldest first. */
    private final Deque<Long> lastEnds = new ArrayDeque<>();

    private long nextCall;

    Throttle(Pauses pauses) {
        this.pauses = pauses;
        this.nextCall = pauses.nanos();
    }

    synchronized void awaitTurn() {
        pauses.pause(Duration.ofNanos(nextCall - pauses.nanos()));
        nextCall = pauses.nanos() + INTERVAL.toNanos();
    }

    /** A call may have reached the API only just before its end, so a second counts from there. */
    synchronized void callEnded() {
        lastEnds.add(pauses.nanos());
        if (lastEnds.size() == MOST_PER_SECOND) {
            nextCall =
                    Math.max(nextCall, lastEnds.remove() + Duration.ofSeconds(1).toNanos());
        }
    }
}
