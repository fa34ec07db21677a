package io.nonet.cli.internal.test;

import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.HumanText;
import io.nonet.cli.internal.use.AgentBinaries;
import io.nonet.cli.internal.use.TargetAgents;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.support.internal.FileErrors;
import io.nonet.pipeline.internal.host.UserShell;
import io.nonet.scenarios.trial.JobCheck;
import io.nonet.scenarios.trial.JobCheck.Moment;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The shell command of the option {@code --check}. It is connected to a cluster as by {@code nonet env}, and has no input. */
public final class UserCheck implements JobCheck {
    private static final int LONGEST_OUTPUT = 300;

    private final CliContext context;
    private final String command;
    private @Nullable List<Path> programs;

    public UserCheck(CliContext context, String command) {
        this.context = context;
        this.command = command;
    }

    /** The command, ready to start. */
    ProcessBuilder on(Cluster cluster) {
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", command)
                .directory(context.workingDirectory().toFile())
                .redirectInput(new File("/dev/null"));
        UserShell.restoreLocale(shell.environment());
        // Each time: a machine of an earlier release has other ports after a restart.
        TargetAgents agents = TargetAgents.of(cluster, null);
        agents.connect(shell.environment(), cluster);
        // Last: the user may have installed other versions.
        programs(cluster, agents)
                .forEach(folder -> shell.environment()
                        .merge("PATH", folder.toString(), (path, last) -> path + File.pathSeparator + last));
        return shell;
    }

    private synchronized List<Path> programs(Cluster cluster, TargetAgents agents) {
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

    /** @throws EnvironmentUnusableException if there is no shell */
    static Process start(ProcessBuilder shell) {
        try {
            return shell.start();
        } catch (IOException e) {
            throw new EnvironmentUnusableException(
                    "Cannot run the check: " + e.getMessage(), "Make sure that a POSIX shell, sh, is on PATH.", e);
        }
    }

    @Override
    public void check(Moment moment) throws InterruptedException {
        ProcessBuilder shell = on(moment.cluster());
        shell.environment().putAll(variables(moment));
        try {
            // A file, and no pipe: that would stay open for as long as a program runs that the check has left in the
            // background.
            Path output = Files.createTempFile("nonet-check", ".txt");
            try {
                run(shell.redirectErrorStream(true).redirectOutput(output.toFile()), output);
            } finally {
                Files.delete(output);
            }
        } catch (IOException e) {
            throw new EnvironmentUnusableException(
                    "Cannot keep the check's output: " + FileErrors.fileAndReason(e),
                    "Make sure that the folder for temporary files is writable.",
                    e);
        }
    }

    private static void run(ProcessBuilder shell, Path output) throws InterruptedException, IOException {
        Process process = start(shell);
        try {
            int code = process.waitFor();
            if (code != 0) {
                String said = end(output);
                throw new AssertionError("exit code " + code + (said.isEmpty() ? "" : ": " + said));
            }
        } catch (InterruptedException e) {
            UserShell.stop(process);
            throw e;
        }
    }

    /** The last whole lines of a file, as one. */
    private static String end(Path file) throws IOException {
        return UserShell.lastLines(file, LONGEST_OUTPUT).stream()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining(" / "));
    }

    private static Map<String, String> variables(Moment moment) {
        Map<String, String> variables = new TreeMap<>();
        variables.put("NONET_CLUSTER", moment.cluster().name());
        variables.put("NONET_DISTURBANCE", moment.disturbance());
        variables.put("NONET_PHASE", HumanText.word(moment.phase()));
        moment.services()
                .forEach((service, address) -> variables.put(
                        "NONET_SERVICE_" + service.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_"),
                        address.getAddress().getHostAddress() + ":" + address.getPort()));
        return variables;
    }
}
