package io.nonet.cluster.internal.running;

import io.nonet.cluster.ExecResult;
import io.nonet.cluster.NodeShell;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.NodeReset;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.config.internal.MachineFile;
import io.nonet.topology.internal.NodeFiles;
import java.time.Duration;
import java.util.List;

/** Runs commands on a node's machine, and records each as a step. */
final class MachineShell implements NodeShell {
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private final Machines machines;
    private final Procedure procedure;
    private final NodeSpec node;

    MachineShell(Machines machines, Procedure procedure, NodeSpec node) {
        this.machines = machines;
        this.procedure = procedure;
        this.node = node;
    }

    @Override
    public String run(String command) {
        return procedure.step(
                described(command), () -> machines.of(node).run(LIMIT, "'" + command + "' fails", marked(command)));
    }

    @Override
    public ExecResult attempt(String command) {
        return procedure.step(described(command), () -> machines.of(node).exec(LIMIT, marked(command)));
    }

    /** The reset between tests ends what such a command leaves running. */
    private static List<String> marked(String command) {
        return List.of("env", NodeReset.OF_A_SHELL + "=1", "sh", "-c", command);
    }

    @Override
    public void write(String path, String content) {
        asCommand(
                "write " + path,
                () -> machines.of(node).write(List.of(new MachineFile(path, content, NodeFiles.SECRET))));
    }

    @Override
    public void asCommand(String command, Runnable action) {
        procedure.step(described(command), action);
    }

    private String described(String command) {
        return "on " + node.name() + ": " + command;
    }
}
