package io.nonet.observe.internal;

import io.nonet.observe.Observation.Step;
import io.nonet.observe.Timeline;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Records the interventions with which Nonet gets a cluster to recover that would do so late or never, such as a {@code join} after a
 * partition. Nobody does this in production, so a repair must come after all checks and measurements that it could improve. Reports list
 * repairs apart from the test's own steps, and {@code --no-repair} turns them off.
 *
 * <p>These are the repairs:
 *
 * <ul>
 *   <li>In any wait for a ready cluster: joining agents again, and making a client eligible after its {@code drain_on_shutdown}.
 *   <li>In {@code heal} and {@code start}: restoring the agents' tokens, and machines, services, disks and links that no recorded fault has broken;
 *       finishing interrupted operations.
 *   <li>In a change of nodes: telling clients the servers' addresses, making a Nomad server leave and join again, and making the servers
 *       forget a wiped node's id.
 *   <li>After a restore: replacing allocations that have ended, and renewing the clients' identities.
 *   <li>After a restore, or a wipe of all servers: restarting agents so that they register, restoring Consul's tokens, and telling Vault
 *       Nomad's keys.
 * </ul>
 *
 * <p>Nomad's operator token is created again even without repairs, because Nonet needs it to see the cluster.
 */
public final class Repair {
    /** The id of all such steps in a run file. */
    public static final String STEP_ID = "nonet-help";

    /** The id of the warnings that name a repair that was left out. */
    public static final String LEFT_OUT_ID = "nonet-help-left-out";

    /** The runs that get no repairs, each with what was left out so far. */
    private static final Map<Timeline, Set<String>> DISABLED = Collections.synchronizedMap(new WeakHashMap<>());

    private Repair() {}

    /** Turns repairs off for the rest of a run. */
    public static void disable(Timeline timeline) {
        DISABLED.putIfAbsent(timeline, ConcurrentHashMap.newKeySet());
    }

    public static boolean isDisabled(Timeline timeline) {
        return DISABLED.containsKey(timeline);
    }

    /** In a run without repairs, records that this one is left out, unless the run says so already. */
    public static void leaveOut(Timeline timeline, String what) {
        Set<String> leftOut = DISABLED.get(timeline);
        if (leftOut != null && leftOut.add(what)) {
            timeline.record(Step.warning("Repair is off, so Nonet does not " + what + ".")
                    .withId(LEFT_OUT_ID));
        }
    }

    /** Whether Nonet has repaired anything since this moment of the timeline. A figure about that time is not the cluster's own. */
    public static boolean wasPerformedSince(Timeline timeline, long nanos) {
        return timeline.snapshot().between(nanos, Long.MAX_VALUE).values(Step.class).stream()
                .anyMatch(step -> step.id().equals(Optional.of(STEP_ID)));
    }

    /**
     * Makes a repair as a step of the run, or {@linkplain #leaveOut leaves it out}.
     *
     * @param what such as {@code make consul-0 join Consul again}
     */
    public static void perform(Timeline timeline, String what, Runnable repair) {
        if (isDisabled(timeline)) {
            leaveOut(timeline, what);
            return;
        }
        timeline.run(
                Step.started("help by Nonet: " + what).withId(STEP_ID),
                () -> {
                    repair.run();
                    return true;
                },
                e -> String.valueOf(e.getMessage()));
    }
}
