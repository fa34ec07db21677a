package io.nonet.cli.internal.operate;

import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.command.NameOption;
import io.nonet.cli.internal.fault.OperatorCommand;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.operator.Operator;
import io.nonet.operator.internal.NodeWords;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "drain",
        header = "Move all allocations off Nomad clients.",
        description =
                "Drains clients, all at the same time, and waits until their allocations have ended. Nomad stops those that are left after"
                        + " 2 minutes. The clients stay ineligible until nonet heal.",
        footer = {"  ./nonet drain nomad-client-0", "  ./nonet drain nomad-client-0 nomad-client-1"})
public final class DrainCommand extends OperatorCommand {
    @Parameters(
            arity = "1..*",
            paramLabel = "NODE",
            completionCandidates = NodeWords.Candidates.class,
            description = NodeWords.HELP)
    private List<String> words = List.of();

    @Override
    public void call(Operator operator) {
        operator.drain(words.toArray(String[]::new));
    }

    @Override
    protected int finished(RunningCluster cluster) {
        terminal.say("To give it work again: ./nonet heal" + NameOption.of(name()));
        return ExitCode.OK;
    }
}
