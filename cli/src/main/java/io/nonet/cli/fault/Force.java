package io.nonet.cli.fault;

import io.nonet.cluster.Cluster;
import picocli.CommandLine.Option;

/** The option that overrules the refusals of {@link io.nonet.cluster.Operations}; picocli mixes it into each command that has them. */
public final class Force {
    @Option(
            names = "--force",
            description = "Go on even if that costs a quorum, or if a fault or an unfinished operation is in the way.")
    private boolean force;

    public boolean isGiven() {
        return force;
    }

    /** Runs operations, forced if the option was given. */
    public void run(Cluster cluster, Runnable operations) {
        if (force) {
            cluster.operations().forced(operations);
        } else {
            operations.run();
        }
    }
}
