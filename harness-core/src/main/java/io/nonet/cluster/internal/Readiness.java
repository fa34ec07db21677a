package io.nonet.cluster.internal;

import io.nonet.cluster.Cluster;
/** Tells whether a cluster is ready. */
public final class Readiness {
    private final Cluster cluster;

    Readiness(Cluster cluster) { this.cluster = cluster; }

    /** A new check, for the agents that the cluster has now. It remembers what it has seen, so each wait takes its own. */
    public ReadinessCheck check() { return new ReadinessCheck(cluster, _ -> false); }
}
