package io.nonet.cli.internal.fault;

import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.operator.Operator;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "heal",
        header = "Heal faults.",
        description =
                "Heals some faults together, or all. Healing all also restores every machine, service, disk and link"
                        + " that does not work as it should, even if no known fault caused it, finishes"
                        + " operations that were interrupted, and ends those of nonet drain. Safe to repeat.",
        footer = {"  ./nonet heal", "  ./nonet heal f2", "  ./nonet heal --wait"})
public final class HealCommand extends OperatorCommand {
    @Parameters(
            arity = "0..*",
            paramLabel = "ID",
            description = "The faults' IDs, as nonet faults shows them. Default: all.")
    private List<String> ids = List.of();

    @Option(
            names = "--wait",
            description =
                    "Then wait until the cluster is ready again, for up to 3 minutes, or longer with slower timers."
                            + " Rejoins agents that do not find each other by themselves. Does not wait while other faults are active.")
    private boolean wait;

    @Mixin
    private NoRepair noRepair = new NoRepair();

    @Override
    protected RunningCluster connect() {
        // An operation that is unfinished may have to give a node its machine.
        return noRepair.applyTo(ids.isEmpty() ? context.openToStart(name()) : super.connect());
    }

    @Override
    public void call(Operator operator) {
        if (ids.isEmpty()) {
            operator.heal();
        } else {
            operator.healIds(ids.toArray(String[]::new));
        }
        if (wait) {
            operator.awaitReady();
        }
    }

    @Override
    protected int finished(RunningCluster cluster) {
        boolean isLeft =
                ids.isEmpty() && cluster.operations().unfinished().stream().anyMatch(one -> !one.isRunning());
        return isLeft ? ExitCode.FAILED : ExitCode.OK;
    }
}
