package io.nonet.cli.internal.use;

import io.nonet.cli.internal.command.CliContext;
import java.util.List;

/** Gives tests of other packages the process that {@code nonet exec} starts on this computer. */
public final class TestingExec {
    private TestingExec() {}

    public static ProcessBuilder process(CliContext context, String cluster, String node, List<String> command) {
        return NodeCommands.onNode(context, cluster, node, command, false);
    }
}
