package io.nonet.cli.operate;

import io.nonet.cli.fault.Force;
import io.nonet.cluster.Cluster;
import io.nonet.pipeline.internal.host.InterruptHandler;
import picocli.CommandLine.Mixin;

/** A command that runs {@linkplain io.nonet.cluster.Operations operations}. It succeeds only if Consul and Nomad have leaders afterwards. */
abstract class ChangeCommand extends OperatorCommand {
    @Mixin
    private Force force = new Force();

    @Override
    final void run(Cluster cluster, InterruptHandler handler) {
        force.run(cluster, () -> change(cluster, handler));
        cluster.operations().awaitLeaders();
    }

    final boolean isForced() {
        return force.isGiven();
    }

    /** @param handler its steps are finished even after Ctrl-C */
    abstract void change(Cluster cluster, InterruptHandler handler);

    /** If faults or machines that are off keep the cluster from being ready, says so, and waits only for the servers that work. */
    final void awaitReady(Cluster cluster) {
        faulty(cluster).awaitAsReadyAsPossible(force.isGiven());
    }
}
