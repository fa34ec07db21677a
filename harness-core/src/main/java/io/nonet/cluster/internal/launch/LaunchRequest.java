package io.nonet.cluster.internal.launch;

import io.nonet.topology.Topology;
import java.time.Duration;

/**
 * What to launch, and for whom.
 *
 * @param lifetime how long the certificates, and so the cluster, are valid
 * @param limit the time from the start of the first machine until the cluster must be ready
 */
public record LaunchRequest(Topology topology, Purpose purpose, Duration lifetime, Duration limit) {
    /** Decides the cluster's name, and how long it stays. */
    public enum Purpose {
        /** It stays when this process ends, as that of {@code nonet up}. If another project has the default name, it gets a suffix. */
        KEPT,
        /** It has the topology's name, and ends with this process. */
        ONE_COMMAND,
        /** It gets a name that nobody else has, and ends with this process. */
        TEST
    }

    boolean stays() {
        return purpose == Purpose.KEPT;
    }
}
