package io.nonet.cli.fault;

import io.nonet.chaos.FaultException;
import io.nonet.cli.command.CliContext;
import io.nonet.cli.command.ExitCode;
import io.nonet.cli.command.HumanText;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.NotReadyException;
import io.nonet.cluster.UnfinishedOperation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Heals all faults of a cluster, and finishes the operations that were interrupted. */
public record Healer(CliContext context, String name, Commands commands) {
    /** Enough for a server that was away to get its vote. A cluster with an unfinished operation may never become ready. */
    private static final Duration BEFORE_FINISHING = Duration.ofSeconds(45);

    /** Runs another command of {@code nonet} in this process. */
    public interface Commands {
        /** Returns its exit code. */
        int run(CliContext context, List<String> arguments);
    }

    /** Returns whether no operation is left unfinished; says so for each that is. */
    public boolean run() {
        List<UnfinishedOperation> harmless =
                abandoned().stream().filter(UnfinishedOperation::isHarmless).toList();
        if (!harmless.isEmpty()) {
            healWhatWorks(harmless);
            harmless.forEach(this::finish);
        }
        List<UnfinishedOperation> left = abandoned();
        try {
            FaultyCluster.find(context, name).healAll();
        } finally {
            left.forEach(operation -> context.terminal()
                    .say("nonet: an operation is still unfinished. Finish it with ./" + operation.commandLine(name)));
        }
        return left.isEmpty();
    }

    private List<UnfinishedOperation> abandoned() {
        return context.openUnexpired(name).operations().unfinished().stream()
                .filter(operation -> !operation.isRunning())
                .toList();
    }

    /** The operations may need what a fault breaks, and some nodes may work only once they are finished. */
    private void healWhatWorks(List<UnfinishedOperation> operations) {
        try {
            FaultyCluster faulty = FaultyCluster.find(context, name);
            faulty.healAll();
            Cluster cluster = faulty.cluster();
            if (operations.stream().noneMatch(one -> one.arguments().get(0).equals("node"))) {
                cluster.readiness().despiteDrains().recover(BEFORE_FINISHING);
            }
        } catch (FaultException | NotReadyException | EnvironmentUnusableException e) {
            context.terminal().say("nonet: not everything works before the unfinished operations are finished");
        }
    }

    private void finish(UnfinishedOperation operation) {
        context.terminal().say("nonet: finishing " + HumanText.commandLine(operation.arguments()));
        List<String> arguments = new ArrayList<>(operation.arguments());
        arguments.add("--name=" + name);
        if (commands.run(context, arguments) == ExitCode.OK) {
            context.terminal().print("also finished: " + operation);
        }
    }
}
