package io.nonet.scenarios.workload;

import io.nonet.cluster.Cluster;
import java.time.Duration;
import java.util.Map;

/**
 * The earlier name of {@link NomadConsulComparison}.
 *
 * @deprecated use {@link NomadConsulComparison}, which does the same
 */
@Deprecated
public final class Truth extends NomadConsulComparison {
    private Truth(Cluster cluster) {
        super(cluster);
    }

    public static Truth watch(Cluster cluster) {
        return new Truth(cluster);
    }

    public Duration longestBlind() {
        return longestGap();
    }

    public Map<String, Duration> violations() {
        return mismatches();
    }

    public Duration oldestMismatch() {
        return longestMismatch();
    }
}
