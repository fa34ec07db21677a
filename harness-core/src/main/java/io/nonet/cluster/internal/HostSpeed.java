package io.nonet.cluster.internal;

import java.time.Duration;

/**
 * The speed of a host, measured by the time of a short operation. Time limits are written for a usual host; {@link #stretch} extends
 * them on a slower one, by the same factor.
 *
 * @param took the measured time; zero if nothing was measured
 * @param usual the longest time of the operation on a usual host
 */
public record HostSpeed(Duration took, Duration usual) {
    /** For a machine that is reached over a network. */
    private static final Duration COMMAND = Duration.ofMillis(100);

    /** Emulated CPUs are 10 to 15 times slower. Anything slower was a single delay, which must not hide a hang. */
    private static final double SLOWEST = 30;

    /** A host of usual or unknown speed. */
    public static final HostSpeed USUAL = ofCommand(Duration.ZERO);

    /** The speed of a host on which a short command, such as {@code true}, took this long. */
    public static HostSpeed ofCommand(Duration took) {
        return new HostSpeed(took, COMMAND);
    }

    /** The faster of two measurements: the slower command did more work or was delayed. */
    public HostSpeed faster(HostSpeed other) {
        return took.isZero() || other.took.compareTo(took) < 0 ? other : this;
    }

    /** The time limit for this host; never shorter than the given one. */
    public Duration stretch(Duration limit) {
        return Duration.ofNanos(Math.round(limit.toNanos() * factor()));
    }

    /** The time limit for a message: {@code 20 s}, or {@code 200 s (extended: commands take 1.0 s there)}. */
    public String words(Duration limit) {
        String extended = " (extended: commands take "
                + (took.toMillis() < 100 ? took.toMillis() + " ms" : Math.round(took.toMillis() / 100.0) / 10.0 + " s")
                + " there)";
        return stretch(limit).toSeconds() + " s" + (factor() == 1 ? "" : extended);
    }

    private double factor() {
        return Math.min(SLOWEST, Math.max(1, (double) took.toNanos() / usual.toNanos()));
    }
}
