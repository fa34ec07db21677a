package io.nonet.jobs.internal.running;

import java.time.Duration;

/** The longest time between two consecutive moments on a timeline. Not thread-safe. */
public final class LongestGap {
    private long last;
    private long longest;

    public LongestGap(long begin) {
        this.last = begin;
    }

    /** Adds the next moment; returns the time since the previous one. */
    public Duration add(long nanos) {
        long gap = nanos - last;
        longest = Math.max(longest, gap);
        last = nanos;
        return Duration.ofNanos(gap);
    }

    public Duration longest() {
        return Duration.ofNanos(longest);
    }
}
