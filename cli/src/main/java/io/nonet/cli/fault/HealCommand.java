package io.nonet.cli.fault;

import io.nonet.chaos.Chaos;
import io.nonet.cli.command.CliCommand.ClusterCommand;
import io.nonet.cli.command.ExitCode;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "heal",
        header = "Heal faults.",
        description = "Heals one fault, or all. Healing all also restores every machine, service, disk and link"
                + " that does not work as it should, even if no known fault caused it, and finishes"
                + " operations that were interrupted. Safe to repeat.",
        footer = {"  ./nonet heal", "  ./nonet heal f2", "  ./nonet heal --wait"})
public final class HealCommand extends ClusterCommand {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "ID",
            description = "The fault's ID, as nonet faults shows it. Default: all.")
    private @Nullable String id;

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
        if (id == null) {
            healed = new Healer(context, name(), commands, noRepair, Chaos::healAll).run();
        } else {
            FaultyCluster faulty = FaultyCluster.find(context, name(), noRepair);
            faulty.heal(id);
            healed = Optional.of(faulty);
        }
        if (wait) {
            healed.ifPresent(FaultyCluster::awaitReady);
        }
        return healed.isPresent() ? ExitCode.OK : ExitCode.FAILED;
    }
}
