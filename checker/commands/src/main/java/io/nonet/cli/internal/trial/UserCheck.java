package io.nonet.cli.internal.trial;

import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.HumanText;
import io.nonet.cli.internal.host.UserShell;
import io.nonet.cli.internal.test.CheckShell;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.scenarios.trial.JobCheck;
import io.nonet.scenarios.trial.JobCheck.Moment;
import io.nonet.support.internal.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The shell command of the option {@code --check}. It is connected to a cluster as by {@code nonet env}, and has no input. */
final class UserCheck implements JobCheck {
    private final CheckShell check;

    private static final int LONGEST_OUTPUT = 300;

    public UserCheck(CliContext context, String command) {
        this.check = new CheckShell(context, command);
    }

    @Override
    public void check(Moment moment) throws InterruptedException {
        ProcessBuilder shell = check.on(RunningCluster.of(moment.cluster()));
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
        Process process = CheckShell.start(shell);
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
