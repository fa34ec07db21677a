package io.nonet.scenarios.fit;

import io.nonet.topology.Topology;
import java.util.List;

/**
 * The result of a {@link ClusterFit}.
 *
 * @param assumed what the cluster has for the jobs, in words
 * @param unmet why jobs cannot run on it, in words; empty if they can
 */
public record FittedCluster(Topology topology, List<String> assumed, List<String> unmet) {
    public FittedCluster {
        assumed = List.copyOf(assumed);
        unmet = unmet.stream().distinct().toList();
    }
}
