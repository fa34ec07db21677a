package io.nonet.observe.internal;

import io.nonet.observe.Observation.Step;
import io.nonet.observe.Timeline;
import java.util.Optional;

/**
 * What Nonet does for a cluster that would do it late by itself, or never, such as a join after a partition. Nobody does that in
 * production, so it must come after all checks and figures that it could improve. Reports list it as Nonet's.
 */
public final class Help {
    /** The id of all such steps in a run file. */
    public static final String STEP_ID = "nonet-help";

    private Help() {}

    /** Whether Nonet has helped since this moment of the timeline. A figure about that time is not the cluster's own. */
    public static boolean wasGivenSince(Timeline timeline, long nanos) {
        return timeline.snapshot().between(nanos, Long.MAX_VALUE).values(Step.class).stream()
                .anyMatch(step -> step.id().equals(Optional.of(STEP_ID)));
    }

    /**
     * Helps, as a step of the run.
     *
     * @param what such as {@code make consul-0 join Consul again}
     */
    public static void give(Timeline timeline, String what, Runnable help) {
        timeline.run(
                Step.started("help by Nonet: " + what).withId(STEP_ID),
                () -> {
                    help.run();
                    return true;
                },
                e -> String.valueOf(e.getMessage()));
    }
}
