package io.nonet.cli.fault;

import io.nonet.chaos.Chaos;
import io.nonet.cli.command.CliCommand.ClusterCommand;
import io.nonet.cli.command.ExitCode;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "heal",
        header = "Heal faults.",
        description =
                "Heals some faults together, or all. Healing all also restores every machine, service, disk and link"
                        + " that does not work as it should, even if no known fault caused it, and finishes"
                        + " operations that were interrupted. Safe to repeat.",
        footer = {"  ./nonet heal", "  ./nonet heal f2", "  ./nonet heal --wait"})
public final class HealCommand extends ClusterCommand {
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

    private final Healer.Commands commands;

    public HealCommand(Healer.Commands commands) {
        this.commands = commands;
    }

    @Override
    public Integer call() {
        Optional<FaultyCluster> healed;
        if (ids.isEmpty()) {
            healed = new Healer(context, name(), commands, noRepair, Chaos::healAll).run();
        } else {
            FaultyCluster faulty = FaultyCluster.find(context, name(), noRepair);
            faulty.healByIds(ids);
            healed = Optional.of(faulty);
        }
        if (wait) {
            healed.ifPresent(FaultyCluster::awaitReady);
        }
        return healed.isPresent() ? ExitCode.OK : ExitCode.FAILED;
    }
}
