package io.nonet.cli.operate;

import io.nonet.chaos.Chaos;
import io.nonet.cli.command.CliCommand.ClusterCommand;
import io.nonet.cli.command.ExitCode;
import io.nonet.cli.fault.FaultyCluster;
import io.nonet.cli.fault.NoRepair;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.NotReadyException;
import io.nonet.cluster.SoleUse;
import io.nonet.pipeline.internal.host.InterruptHandler;
import io.nonet.pipeline.internal.host.StepPrinter;
import io.nonet.topology.NodeSpec;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Mixin;

/** A command that changes a running cluster. It prints each step, and has the cluster to itself meanwhile. */
abstract class OperatorCommand extends ClusterCommand {
    @Mixin
    private NoRepair noRepair = new NoRepair();

    private int exitCode = ExitCode.OK;

    @Override
    public final Integer call() {
        checkArguments();
        Cluster cluster = noRepair.applyTo(context.openUnexpired(name()));
        cluster.timeline().addListener(new StepPrinter(terminal::say, true));
        SoleUse use = SoleUse.begin(cluster.directory());
        try (InterruptHandler handler = new InterruptHandler(signal -> interrupted(signal, cluster))) {
            run(cluster, handler);
        } catch (NotReadyException e) {
            if (e.problems().stream().anyMatch(problem -> problem.contains(" has no leader"))) {
                terminal.say(
                        "nonet: if healing does not help: servers that have lost their quorum, or all their addresses at once, need a peers.json:"
                                + " see \"A lost quorum\" in docs/reference/operations.md");
            }
            throw e;
        } finally {
            use.close();
        }
        return exitCode;
    }

    /** Says what the command has left broken; it then ends without success. */
    final void leftBroken(String what) {
        terminal.say("nonet: " + what);
        exitCode = ExitCode.FAILED;
    }

    /** Refuses what is wrong whatever the cluster is like. */
    void checkArguments() {}

    /** @param handler its steps are finished even after Ctrl-C */
    abstract void run(Cluster cluster, InterruptHandler handler);

    private void interrupted(InterruptHandler handler, Cluster cluster) {
        terminal.say("nonet: interrupted; if a machine is being changed, that is finished first");
        handler.awaitStep();
        cluster.operations()
                .unfinished()
                .forEach(operation -> terminal.say("  To do the rest: ./" + operation.commandLine(name())));
    }

    static List<NodeSpec> nodes(Cluster cluster, List<String> words) {
        return cluster.nodes(words.toArray(String[]::new));
    }

    static String names(List<NodeSpec> nodes) {
        return nodes.stream().map(NodeSpec::name).collect(Collectors.joining(", "));
    }

    final FaultyCluster faulty(Cluster cluster) {
        return new FaultyCluster(context, cluster, Chaos.on(cluster));
    }
}
