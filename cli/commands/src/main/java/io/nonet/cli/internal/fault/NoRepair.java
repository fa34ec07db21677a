package io.nonet.cli.internal.fault;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.running.RunningCluster;
import picocli.CommandLine.Option;

/** The option for {@link Cluster#disableRepair}. Picocli mixes it into each command that may repair a cluster. */
public final class NoRepair {
    public static final String OPTION = "--no-repair";

    @Option(
            names = OPTION,
            description = "Leave the cluster to itself: skip the joins, restarts and other repairs with which Nonet"
                    + " helps it to recover, and say what was skipped.")
    private boolean noRepair;

    public boolean isGiven() {
        return noRepair;
    }

    /** Disables the repair of this cluster if the option was given. Returns the cluster. */
    public RunningCluster applyTo(RunningCluster cluster) {
        if (noRepair) {
            cluster.disableRepair();
        }
        return cluster;
    }
}
