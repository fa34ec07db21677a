package io.nonet.reports.model;

/**
 * A time in which a machine did not run, or in which Nonet did not see it, and which no fault explains.
 *
 * @param toNanos {@link #END} if it lasted until the end of the record
 */
record Absence(String node, Cause cause, long fromNanos, long toNanos) {
    static final long END = Long.MAX_VALUE;

    enum Cause {
        /** By {@code nonet stop}. */
        STOPPED,
        /** For another reason, such as a reboot of the host. */
        OFF,
        /** As on a host that sleeps. Its processes go on afterwards. */
        PAUSED,
        /** It was down at the end. Its logs are whole, but do not tell since when. */
        FOUND_DOWN,
        /** The record lacks its logs. */
        UNSEEN;

        /** Whether the machine is known not to have run for the whole time. */
        boolean isCertain() {
            return this != FOUND_DOWN && this != UNSEEN;
        }
    }

    boolean covers(long nanos) {
        return fromNanos <= nanos && nanos < toNanos;
    }
}
