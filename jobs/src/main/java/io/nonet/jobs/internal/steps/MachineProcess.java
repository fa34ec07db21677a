package io.nonet.jobs.internal.steps;

import io.nonet.cluster.ExecResult;
import io.nonet.cluster.internal.Machine;
import java.time.Duration;
import java.util.List;

/**
 * A process on a machine, whether or not Nomad started it.
 *
 * @param id the process id in the machine
 */
public record MachineProcess(String id, String commandLine) {
    /** Pattern for Nomad's executors: each task of the drivers {@code raw_exec} and {@code exec} has one. */
    public static final String EXECUTOR = "nomad executor";

    /**
     * The processes with a matching command line, as {@code pgrep -f} finds them.
     *
     * @param pattern an extended regular expression, matched anywhere in the command line
     * @throws IllegalStateException if pgrep fails
     * @throws io.nonet.cluster.MachineException if the machine does not answer
     */
    public static List<MachineProcess> matching(Machine machine, String pattern) {
        ExecResult found = machine.exec(Duration.ofSeconds(10), List.of("pgrep", "-fa", pattern));
        // 1: no process matches.
        if (found.exitCode() > 1) {
            throw new IllegalStateException("pgrep on " + machine.node().name() + " " + found.ending());
        }
        return found.stdout().lines().map(MachineProcess::parse).toList();
    }

    private static MachineProcess parse(String line) {
        int space = line.indexOf(' ');
        return new MachineProcess(line.substring(0, space), line.substring(space + 1));
    }
}
