package io.nonet.trial.internal.fit;

import io.nonet.jobs.internal.model.ObstacleList;
import io.nonet.topology.Topology;
import java.util.List;

/**
 * The result of a {@link ClusterFit}: a topology on which some jobs can be placed, with what was assumed and what still keeps jobs from
 * running.
 *
 * @param assumed what the cluster has for the jobs, in words
 * @param obstacles why jobs cannot run on it; its type is not part of the API
 */
public record FittedCluster(Topology topology, List<String> assumed, ObstacleList obstacles) {
    public FittedCluster {
        assumed = List.copyOf(assumed);
    }

    /** Why jobs cannot run on it, in words; empty if they can. */
    public List<String> unmet() {
        return obstacles.texts();
    }
}
