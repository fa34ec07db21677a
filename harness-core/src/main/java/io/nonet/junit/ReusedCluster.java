package io.nonet.junit;

import io.nonet.cluster.Cluster;
import java.util.concurrent.Semaphore;

/** A cluster that tests use one after the other. */
abstract class ReusedCluster {
    // Not a lock, because a test may end on another thread than it began on.
    final Semaphore inUse = new Semaphore(1, true);

    /** Resets the cluster for a test. */
    abstract Cluster prepare(ClusterRequest request, TestRun run);

    /** @param keep whether the test asks to keep the cluster as it is */
    abstract void giveBack(boolean keep);
}
