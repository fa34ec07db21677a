package io.nonet.cli.internal.operate;

import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.host.InputFile;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.operator.Operator;
import io.nonet.operator.internal.NodeWords;
import io.nonet.topology.Agent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "configure",
        header = "Change the configuration of running agents.",
        customSynopsis = "nonet configure [OPTIONS] NODE|ROLE... FILE",
        description = {
            "Gives agents a file in HCL or JSON, which they read after all others. It replaces an earlier file of the same name. Then it"
                    + " reloads them one by one, and says which settings a reload does not take.",
            "If an agent refuses the file, or does not start with it, all get their old configuration back."
        },
        footer = {
            "  ./nonet configure consul-server limits.hcl",
            "  ./nonet configure nomad-client-0 volumes.hcl --restart",
            "  ./nonet configure nomad-client debug.hcl --agent consul"
        })
public final class ConfigureCommand extends ChangeCommand {
    @Parameters(
            arity = "2..*",
            paramLabel = "NODE|ROLE... FILE",
            hideParamSyntax = true,
            description = NodeWords.HELP + " The file comes last.")
    private List<String> words = new ArrayList<>();

    @Option(names = "--restart", description = "Restart the agents, the leader as the last server. Tasks keep running.")
    private boolean restart;

    @Option(
            names = "--agent",
            paramLabel = "AGENT",
            description =
                    "consul or nomad. Default: the one that accepts the file; if both do, that of the nodes' role, where that is safe.")
    private @Nullable Agent agent;

    private List<String> notTaken = List.of();

    @Override
    protected void checkArguments() {
        Path file = Path.of(fileName());
        // A pipe can be read only once.
        if (!Files.exists(file) || Files.isRegularFile(file) || Files.isDirectory(file)) {
            InputFile.text(file);
        }
    }

    @Override
    public List<String> inputs() {
        return List.of(fileName());
    }

    private String fileName() {
        return words.getLast();
    }

    @Override
    void change(Operator operator) {
        Path file = Path.of(fileName());
        String[] nodes = array(words.subList(0, words.size() - 1));
        if (!restart) {
            notTaken = agent == null ? operator.configure(file, nodes) : operator.configure(agent, file, nodes);
        } else if (agent == null) {
            operator.configureAndRestart(file, nodes);
        } else {
            operator.configureAndRestart(agent, file, nodes);
        }
    }

    @Override
    protected int finished(RunningCluster cluster) {
        if (!notTaken.isEmpty()) {
            terminal.print("Not taken by a reload: " + String.join(", ", notTaken)
                    + ". These count from an agent's next start: " + typedCommandLine() + " --restart");
        }
        return ExitCode.OK;
    }
}
