package io.nonet.cli.internal.test;

import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.host.UserShell;
import io.nonet.cli.internal.use.AgentBinaries;
import io.nonet.cli.internal.use.TargetAgents;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.running.RunningCluster;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs a user's own check in a shell that is connected to a cluster. */
public final class CheckShell {
    private final CliContext context;

    private final String command;

    private @Nullable List<Path> programs;

    private synchronized List<Path> programs(RunningCluster cluster, TargetAgents agents) {
        if (programs == null) {
            try {
                programs =
                        AgentBinaries.folder(context, cluster, agents).stream().toList();
            } catch (EnvironmentUnusableException e) {
                context.terminal().say("nonet: the check may not find consul and nomad. " + e.getMessage());
                programs = List.of();
            }
        }
        return programs;
    }

    public CheckShell(CliContext context, String command) {
        this.context = context;
        this.command = command;
    }

    /** The command, ready to start. */
    public ProcessBuilder on(RunningCluster cluster) {
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", command)
                .directory(context.workingDirectory().toFile())
                .redirectInput(new File("/dev/null"));
        UserShell.restoreLocale(shell.environment());
        TargetAgents agents = TargetAgents.of(cluster, null);
        agents.connect(shell.environment(), cluster, cluster.directory());
        // Last: the user may have installed other versions.
        programs(cluster, agents)
                .forEach(folder -> shell.environment()
                        .merge("PATH", folder.toString(), (path, last) -> path + File.pathSeparator + last));
        return shell;
    }

    /**
     * Runs the command.
     *
     * @throws EnvironmentUnusableException if there is no shell
     */
    public static Process start(ProcessBuilder shell) {
        try {
            return shell.start();
        } catch (IOException e) {
            throw new EnvironmentUnusableException(
                    "Cannot run the check: " + e.getMessage(), "Make sure that a POSIX shell, sh, is on PATH.", e);
        }
    }
}
