package io.nonet.cluster;

import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.NodeReset;
import io.nonet.cluster.internal.Procedure;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.config.internal.MachineFile;
import io.nonet.topology.internal.NodeFiles;
import java.time.Duration;
import java.util.List;

/**
 * A root shell on a node, whose commands are steps of the run: {@code on consul-0: consul members}. So a report shows what an operator would
 * type. Commands must have no secret; their output is not recorded.
 */
public final class NodeShell {
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private final Cluster cluster;
    private final NodeSpec node;

    NodeShell(Cluster cluster, NodeSpec node) {
        this.cluster = cluster;
        this.node = node;
    }

    /**
     * Runs a command for up to 5 minutes, and returns what it printed.
     *
     * @throws MachineException if it fails
     */
    public String run(String command) {
        return new Procedure(cluster)
                .step(
                        described(command),
                        () -> Machine.of(cluster, node).run(LIMIT, "'" + command + "' fails", marked(command)));
    }

    /** Runs a command that may fail, and returns its result. */
    public ExecResult attempt(String command) {
        return new Procedure(cluster)
                .step(described(command), () -> Machine.of(cluster, node).exec(LIMIT, marked(command)));
    }

    /** The reset between tests ends what such a command leaves running. */
    private static List<String> marked(String command) {
        return List.of("env", NodeReset.OF_A_SHELL + "=1", "sh", "-c", command);
    }

    /** Writes a file that only root can read. The step names its path, and not its content. */
    public void write(String path, String content) {
        asCommand(
                "write " + path,
                () -> Machine.of(cluster, node).write(List.of(new MachineFile(path, content, NodeFiles.SECRET))));
    }

    /** Does in another way what a command would, and records that command. For calls with a secret, which no process list may show. */
    public void asCommand(String command, Runnable action) {
        new Procedure(cluster).step(described(command), action);
    }

    /** Like {@link #run}, for what only looks or tidies up. */
    String unrecorded(String command) {
        return Machine.of(cluster, node).run(LIMIT, "'" + command + "' fails", List.of("sh", "-c", command));
    }

    ExecResult exec(String command) {
        return Machine.of(cluster, node).exec(LIMIT, List.of("sh", "-c", command));
    }

    private String described(String command) {
        return "on " + node.name() + ": " + command;
    }
}
