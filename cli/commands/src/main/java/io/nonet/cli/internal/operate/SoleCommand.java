package io.nonet.cli.internal.operate;

import io.nonet.cli.internal.fault.NoRepair;
import io.nonet.cli.internal.fault.OperatorCommand;
import io.nonet.cli.internal.host.InterruptHandler;
import io.nonet.cluster.NotReadyException;
import io.nonet.cluster.internal.SoleUse;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.operator.Operator;
import picocli.CommandLine.Mixin;

/** A command that has the cluster to itself while it runs. */
abstract class SoleCommand extends OperatorCommand {
    @Mixin
    private NoRepair noRepair = new NoRepair();

    @Override
    protected RunningCluster connect() {
        return noRepair.applyTo(open());
    }

    /** By default machines may be gone. */
    RunningCluster open() {
        return context.openUnexpired(name());
    }

    @Override
    protected final void run(RunningCluster cluster, Operator operator) {
        SoleUse use = SoleUse.begin(cluster.directory());
        try (use) {
            call(operator);
        } catch (NotReadyException e) {
            if (e.problems().stream().anyMatch(problem -> problem.contains(" has no leader"))) {
                terminal.say(
                        "nonet: if healing does not help: servers that have lost their quorum, or all their addresses at once, need a peers.json:"
                                + " see \"A lost quorum\" in docs/operations.md");
            }
            throw e;
        }
    }

    @Override
    protected void interrupted(InterruptHandler handler, RunningCluster cluster) {
        terminal.say("nonet: interrupted; if a machine is being changed, that is finished first");
        handler.awaitStep();
        cluster.operations()
                .unfinished()
                .forEach(operation -> terminal.say("  To do the rest: ./" + operation.commandLine(name())));
    }
}
