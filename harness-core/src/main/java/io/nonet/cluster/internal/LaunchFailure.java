package io.nonet.cluster.internal;

import io.nonet.cluster.Cluster;

/** Handles a launch whose machines started but did not become ready. */
public interface LaunchFailure {
    /** Called while the machines are still running, so that their logs can be saved. */
    void failed(Cluster cluster, RuntimeException cause);

    /** Whether to keep the machines for inspection. */
    boolean keep();
}
