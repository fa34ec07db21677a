package io.nonet.client.nomad;

import java.time.Duration;

/**
 * How to drain a node.
 *
 * @param deadline how long allocations may take to move before the rest is stopped; zero for no limit, negative to stop all at
 *     once
 * @param ignoreSystemJobs whether system jobs keep running
 */
public record DrainSpec(Duration deadline, boolean ignoreSystemJobs) {

    /** Drains the node, system jobs last, and stops what is left at the deadline. */
    public static DrainSpec within(Duration deadline) {
        return new DrainSpec(deadline, false);
    }

    /** Drains the node without a time limit. */
    public static DrainSpec withoutDeadline() {
        return new DrainSpec(Duration.ZERO, false);
    }

    /** Stops all allocations at once. */
    public static DrainSpec forced() {
        return new DrainSpec(Duration.ofNanos(-1), false);
    }

    /** Returns a copy of this drain, but system jobs keep running. */
    public DrainSpec keepingSystemJobs() {
        return new DrainSpec(deadline, true);
    }
}
