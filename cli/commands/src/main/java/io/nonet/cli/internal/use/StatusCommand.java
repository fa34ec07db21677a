package io.nonet.cli.internal.use;

import io.nonet.cli.internal.command.CliCommand.ClusterCommand;
import io.nonet.cli.internal.command.ExitCode;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "status",
        header = "Show a cluster's nodes, and whether it is ready.",
        description = "Shows a cluster's nodes, and whether it is ready. Exit codes: 0 ready, 1 not ready, 3 no"
                + " such cluster.",
        footer = {"  ./nonet status", "  ./nonet status --name other --json | jq .ready"})
public final class StatusCommand extends ClusterCommand {
    @Option(names = "--json", description = "Print the status as one JSON object.")
    private boolean json;

    @Override
    public Integer call() {
        ClusterStatus status = ClusterStatus.of(context, name());
        List<String> lines = status.lines(context.clock().instant());
        terminal.print(json ? status.json().toPrettyString() : String.join("\n", lines));
        return status.ready() ? ExitCode.OK : ExitCode.FAILED;
    }
}
