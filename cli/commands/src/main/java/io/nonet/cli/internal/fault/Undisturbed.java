package io.nonet.cli.internal.fault;

import io.nonet.cli.internal.command.NameOption;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.running.Operations;
import java.util.List;

/** Checks that a cluster has no faults and no unfinished operations before a test: they would be blamed on what is tested. */
public final class Undisturbed {
    private Undisturbed() {}

    /** Throws an {@link EnvironmentUnusableException} if it has some. */
    public static void require(Cluster cluster, ClusterDirectory directory, Operations operations) {
        List<String> active = directory.activeFaults();
        if (!active.isEmpty()) {
            throw new EnvironmentUnusableException(
                    "Cluster " + cluster.name() + " already has active faults: " + String.join(", ", active) + ".",
                    "Heal them: ./nonet heal" + NameOption.of(cluster.name()) + ".");
        }
        operations.unfinished().stream().findFirst().ifPresent(operation -> {
            throw new EnvironmentUnusableException(
                    "An operation on cluster " + cluster.name() + " is unfinished: " + operation + ".",
                    "Finish it first: ./" + operation.commandLine(cluster.name()) + ".");
        });
    }
}
