package io.nonet.histories.internal.judge;

import static java.util.Objects.requireNonNull;

import java.io.Serial;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * The time and memory that a consistency check ({@link Judge}) may use. The time starts when the budget is created.
 *
 * <p>For use by one thread.
 */
public final class Budget {
    /** The clock is read once in this number of steps. */
    private static final int STEPS_PER_CHECK = 256;

    private final LongSupplier nanoTime;
    private final long deadline;
    private final Duration time;
    private final long bytes;
    private int steps;

    /**
     * Creates a budget and starts its time.
     *
     * @param nanoTime a monotonic clock in nanoseconds, with any origin
     * @param bytes the memory for the search; the history itself does not count
     */
    public Budget(LongSupplier nanoTime, Duration time, long bytes) {
        this.nanoTime = requireNonNull(nanoTime, "nanoTime");
        this.time = requireNonNull(time, "time");
        this.bytes = bytes;
        this.deadline = nanoTime.getAsLong() + time.toNanos();
    }

    /** A budget with a part of the remaining time, and all the memory. */
    Budget share(int parts) {
        return new Budget(nanoTime, Duration.ofNanos(left() / parts), bytes);
    }

    /**
     * Counts a step of the search.
     *
     * @param usedBytes the memory that the search uses now
     * @throws Exhausted if that is too much, or the time is up
     */
    void step(long usedBytes) {
        if (usedBytes > bytes) {
            throw new Exhausted(false, "out of memory: its search needs more than " + bytes / (1 << 20) + " MiB");
        }
        if (steps++ % STEPS_PER_CHECK == 0 && isOver()) {
            throw new Exhausted(true, "out of time, after " + time.toMillis() / 1000.0 + " s");
        }
    }

    /** Whether no time is left. */
    boolean isOver() {
        return left() == 0;
    }

    private long left() {
        return Math.max(0, deadline - nanoTime.getAsLong());
    }

    /** A search has used up its time or its memory; the message says which. */
    static final class Exhausted extends RuntimeException {
        @Serial
        private static final long serialVersionUID = 1L;

        /** Whether more time might help. */
        final boolean ofTime;

        private Exhausted(boolean ofTime, String words) {
            super(words);
            this.ofTime = ofTime;
        }
    }
}
