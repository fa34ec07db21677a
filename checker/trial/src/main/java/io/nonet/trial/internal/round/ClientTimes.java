package io.nonet.trial.internal.round;

import java.time.Duration;

/**
 * The timers of a task group's Nomad clients that a verdict or a suggested change depends on.
 *
 * @param heartbeatInterval the longest time between two of their heartbeats
 */
public record ClientTimes(Duration maxKillTimeout, Duration heartbeatInterval) {
    /** Nomad's defaults. */
    public static final ClientTimes DEFAULT = new ClientTimes(Duration.ofSeconds(30), Duration.ofSeconds(20));
}
