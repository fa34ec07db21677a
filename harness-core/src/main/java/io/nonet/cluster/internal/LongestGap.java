package io.nonet.cluster.internal;

import java.time.Duration;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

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

    /** The longest time between two consecutive moments, which may come in any order; zero for fewer than two. */
    public static Duration among(LongStream moments) {
        long[] sorted = moments.sorted().toArray();
        return Duration.ofNanos(IntStream.range(1, sorted.length)
                .mapToLong(i -> sorted[i] - sorted[i - 1])
                .max()
                .orElse(0));
    }
}
