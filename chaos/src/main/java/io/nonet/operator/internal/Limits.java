package io.nonet.operator.internal;

import java.time.Duration;

/** The time limits that commands and tests share when they inject faults. */
public final class Limits {
    /**
     * For a cluster to become ready after its faults are healed. A server that was cut off gets its vote back after 10 s of good health.
     * Gossip contacts lost members every 30 s. A server that returns late needs both once more.
     */
    public static final Duration RECOVERY = Duration.ofMinutes(3);

    private Limits() {}
}
