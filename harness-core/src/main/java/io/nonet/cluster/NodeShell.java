package io.nonet.cluster;

/**
 * A root shell on a node, whose commands are steps of the run: {@code on consul-0: consul members}. So a report shows what an operator would
 * type. Commands must have no secret; their output is not recorded.
 */
public interface NodeShell {
    /**
     * Runs a command for up to 5 minutes, and returns what it printed.
     *
     * @throws MachineException if it fails
     */
    String run(String command);

    /** Runs a command that may fail, and returns its result. */
    ExecResult attempt(String command);

    /** Writes a file that only root can read. The step names its path, and not its content. */
    void write(String path, String content);

    /** Does in another way what a command would, and records that command. For calls with a secret, which no process list may show. */
    void asCommand(String command, Runnable action);
}
