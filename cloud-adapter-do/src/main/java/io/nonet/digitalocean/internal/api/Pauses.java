package io.nonet.digitalocean.internal.api;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** A clock that one can wait on; tests use one on which waiting takes no time. */
public interface Pauses {
    /** The time in nanoseconds; never goes back. */
    default long nanos() {
        return System.nanoTime();
    }

    /**
     * Waits; returns at once if the length is not positive.
     *
     * @throws InterruptedPauseException if the thread is interrupted; its interrupted status stays set
     */
    void pause(Duration length);

    static Pauses real() {
        return length -> {
            long end = System.nanoTime() + length.toNanos();
            for (long left = length.toNanos(); left > 0; left = end - System.nanoTime()) {
                LockSupport.parkNanos(left);
                if (Thread.currentThread().isInterrupted()) {
                    throw new InterruptedPauseException();
                }
            }
        };
    }

    /** A thread was interrupted while it waited; its interrupted status stays set. */
    final class InterruptedPauseException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        InterruptedPauseException() {
            super("Interrupted while waiting for DigitalOcean");
        }
    }

    /** The pauses before the retries of one call: 1, 2, 4, then always 8 seconds, or longer if the API asks for it. */
    final class Retries {
        /** Longer than the API refuses calls after a burst, which is up to a minute, and than most failures of a proxy. */
        public static final Duration LIMIT = Duration.ofMinutes(2);

        private static final Duration LONGEST = Duration.ofSeconds(8);

        private final Pauses pauses;
        private final long deadline;
        private Duration next = Duration.ofSeconds(1);

        public Retries(Pauses pauses) {
            this.pauses = pauses;
            this.deadline = pauses.nanos() + LIMIT.toNanos();
        }

        /**
         * Waits until the call may be repeated.
         *
         * @throws DigitalOceanException the failure itself, if a retry cannot help, or would be later than {@link #LIMIT}
         */
        public void await(DigitalOceanException failure) {
            Duration asked = failure.retryAfter();
            Duration wait = asked.compareTo(next) > 0 ? asked : next;
            if (!failure.isTransient() || pauses.nanos() + wait.toNanos() > deadline) {
                throw failure;
            }
            pauses.pause(wait);
            next = next.compareTo(LONGEST) < 0 ? next.multipliedBy(2) : LONGEST;
        }
    }
}
