package io.nonet.junit;

import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.internal.ClusterRequest;

/** A cluster that tests use one after the other. */
abstract class ReusedCluster {
    final ClusterQueue turns = new ClusterQueue();

    /** Resets the cluster for a test. */
    abstract RunningCluster prepare(ClusterRequest request, TestRun run);

    /** @param keep whether the test asks to keep the cluster as it is */
    abstract void giveBack(boolean keep);
}
