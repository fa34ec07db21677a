package io.nonet.cli.fault;

import io.nonet.chaos.Chaos;
import io.nonet.chaos.FaultException;
import io.nonet.chaos.Healed;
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
import java.util.Optional;
import java.util.function.Function;

/**
 * Heals all faults of a cluster, and finishes the operations that were interrupted.
 *
 * @param healing {@link Chaos#healAll} or {@link Chaos#startAndHealAll}
 */
public record Healer(
        CliContext context, String name, Commands commands, NoRepair noRepair, Function<Chaos, Healed> healing) {
    /** Enough for a server that was away to get its vote. A cluster with an unfinished operation may never become ready. */
    private static final Duration BEFORE_FINISHING = Duration.ofSeconds(45);

    /** Runs another command of {@code nonet} in this process. */
    public interface Commands {
        /** Returns its exit code. */
        int run(CliContext context, List<String> arguments);
    }

    /** Returns the healed cluster; empty if an operation is left unfinished, which this then says. */
    public Optional<FaultyCluster> run() {
        Optional<FaultyCluster> whole = findIfWhole();
        Cluster cluster = whole.map(FaultyCluster::cluster).orElseGet(() -> context.openUnexpired(name));
        List<UnfinishedOperation> harmless = abandoned(cluster).stream()
                .filter(operation -> operation.isHarmless() && !noRepair.isGiven())
                .toList();
        if (!harmless.isEmpty()) {
            whole.ifPresent(faulty -> healWhatWorks(faulty, harmless));
            harmless.forEach(this::finish);
        }
        List<UnfinishedOperation> left = abandoned(cluster);
        try {
            // An operation may have changed the machines.
            FaultyCluster faulty = whole.filter(any -> harmless.isEmpty())
                    .orElseGet(() -> FaultyCluster.find(context, name, noRepair));
            faulty.healAll(healing);
            return left.isEmpty() ? Optional.of(faulty) : Optional.empty();
        } finally {
            left.forEach(operation -> context.terminal()
                    .say("nonet: an operation is still unfinished. Finish it with ./" + operation.commandLine(name)));
        }
    }

    /** Empty if a machine is missing, for example. If finishing the operations does not help, a later attempt says why. */
    private Optional<FaultyCluster> findIfWhole() {
        try {
            return Optional.of(FaultyCluster.find(context, name, noRepair));
        } catch (EnvironmentUnusableException e) {
            return Optional.empty();
        }
    }

    private static List<UnfinishedOperation> abandoned(Cluster cluster) {
        return cluster.operations().unfinished().stream()
                .filter(operation -> !operation.isRunning())
                .toList();
    }

    /** The operations may need what a fault breaks, and some nodes may work only once they are finished. */
    private void healWhatWorks(FaultyCluster faulty, List<UnfinishedOperation> operations) {
        try {
            faulty.healAll(healing);
            Cluster cluster = faulty.cluster();
            if (operations.stream().noneMatch(one -> one.arguments().get(0).equals("node"))) {
                cluster.readiness().despiteDrains().recover(BEFORE_FINISHING);
            }
        } catch (FaultException | NotReadyException e) {
            context.terminal().say("nonet: not everything works before the unfinished operations are finished");
        }
    }

    private void finish(UnfinishedOperation operation) {
        context.terminal()
                .say("nonet: finishing " + HumanText.commandLine(operation.arguments()) + " (" + NoRepair.OPTION
                        + " leaves this out)");
        List<String> arguments = new ArrayList<>(operation.arguments());
        arguments.add("--name=" + name);
        if (commands.run(context, arguments) == ExitCode.OK) {
            context.terminal().print("also finished: " + operation);
        }
    }
}
