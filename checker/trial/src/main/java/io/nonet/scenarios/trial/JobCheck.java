package io.nonet.scenarios.trial;

import static java.util.Objects.requireNonNull;

import io.nonet.cluster.Cluster;
import java.net.InetSocketAddress;
import java.util.Map;

/**
 * Your own check of the jobs. It runs before each disturbance, again and again during it, and after it. So it can write before, and read
 * after. On several clusters it runs in several threads at once.
 */
@FunctionalInterface
public interface JobCheck {
    /** Fails by throwing an {@link AssertionError} or an exception, whose message says why. */
    void check(Moment moment) throws Exception;

    enum Phase {
        /** The jobs are healthy. A check that fails is repeated for a minute; then the trial is inconclusive. */
        BEFORE,
        /** From when the disturbance takes effect until the jobs are back. */
        DURING,
        /** The jobs are healthy again, and requests succeed. */
        AFTER
    }

    /**
     * When and where a check runs.
     *
     * @param disturbance such as {@code drained-client}
     * @param services for each service with a port an address on this computer. Each connection to it leads to the next healthy instance
     */
    record Moment(Cluster cluster, String disturbance, Phase phase, Map<String, InetSocketAddress> services) {
        public Moment {
            requireNonNull(cluster, "cluster");
            requireNonNull(disturbance, "disturbance");
            requireNonNull(phase, "phase");
            services = Map.copyOf(services);
        }
    }
}
