package io.nonet.cluster.internal;

import io.nonet.cluster.ExecResult;
import io.nonet.cluster.MachineException;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.List;

/** Runs commands on the machine of a node. */
public interface CommandRunner {
    /**
     * Runs a command as root, without a shell, and waits for its end.
     *
     * @throws MachineException if the machine is down, or the command does not end in time
     */
    ExecResult exec(Duration limit, List<String> command);

    /**
     * Runs a command that has to succeed, and returns what it printed.
     *
     * @param problem what it means if it fails, such as {@code cannot read /etc/hosts}
     * @throws MachineException if it fails, with the problem and the end of its output; or as {@link #exec} does
     */
    default String run(Duration limit, String problem, List<String> command) {
        ExecResult result = exec(limit, command);
        if (!result.succeeded()) {
            throw new MachineException(node().name(), problem + ": the command " + result.ending());
        }
        return result.stdout();
    }

    /** The speed of the machine's host, measured by the commands that this process has run on it. */
    default HostSpeed hostSpeed() {
        return HostSpeed.USUAL;
    }

    NodeSpec node();

    /** Runs a line of the shell that is no step of the run, because it has a secret or is of no interest; returns its output. */
    default String sh(String command) {
        return run(Duration.ofMinutes(5), "'" + command + "' fails", List.of("sh", "-c", command));
    }

    /** Like {@link #sh}, for a command that may fail. */
    default ExecResult attempt(String command) {
        return exec(Duration.ofMinutes(5), List.of("sh", "-c", command));
    }
}
