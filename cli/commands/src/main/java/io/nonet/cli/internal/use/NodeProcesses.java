package io.nonet.cli.internal.use;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.nonet.cli.internal.command.Terminal;
import io.nonet.cli.internal.record.OutputTail;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.Parallel;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The running processes, {@code docker} or {@code ssh}, of one command on some nodes. */
record NodeProcesses(Map<String, Process> byNode) {
    /** Hears of a process as soon as it has failed. */
    interface Failures {
        void failed(String node, int exitCode, OutputTail printed);
    }

    /**
     * Starts all at the same time.
     *
     * @param isPiped whether their streams go through this process, so that each line can get its node's name
     */
    static NodeProcesses start(Map<String, ProcessBuilder> programs, boolean isPiped) {
        if (isPiped) {
            programs.values()
                    .forEach(program -> program.redirectInput(Redirect.PIPE)
                            .redirectOutput(Redirect.PIPE)
                            .redirectError(Redirect.PIPE));
        }
        return new NodeProcesses(
                Parallel.byItem(List.copyOf(programs.keySet()), node -> start(requireNonNull(programs.get(node)))));
    }

    private static Process start(ProcessBuilder builder) {
        try {
            return builder.start();
        } catch (IOException e) {
            String program = builder.command().get(0);
            String debian = program.equals("ssh") ? "openssh-client" : "docker.io";
            throw new EnvironmentUnusableException(
                    "Cannot run the " + program + " command: " + e.getMessage(),
                    "Install it (Debian: apt-get install " + debian + "), and make sure that it is on PATH.",
                    e);
        }
    }

    /** Gives each a copy of this input, in the background: it may never end. */
    void feed(InputStream input) {
        Thread feeder = new Thread(() -> copy(input), "nonet-input");
        feeder.setDaemon(true);
        feeder.start();
    }

    private void copy(InputStream input) {
        byte[] buffer = new byte[8192];
        int count;
        do {
            try {
                count = input.read(buffer);
            } catch (IOException e) {
                // An input that is closed counts as empty.
                count = -1;
            }
            for (Process process : byNode.values()) {
                pass(process.getOutputStream(), buffer, count);
            }
        } while (count >= 0);
    }

    private static void pass(OutputStream to, byte[] buffer, int count) {
        try {
            if (count < 0) {
                to.close();
            } else {
                to.write(buffer, 0, count);
                to.flush();
            }
        } catch (IOException e) {
            // That process has ended, and its exit code tells how.
        }
    }

    /**
     * Prints what is piped until all have ended; returns the highest exit code.
     *
     * @param isPrefixed whether each line gets its node's name; else the bytes pass unchanged
     */
    int await(Terminal terminal, boolean isPrefixed, Failures failures) {
        List<Integer> codes = Parallel.map(List.copyOf(byNode.entrySet()), running -> {
            String node = running.getKey();
            Process process = running.getValue();
            OutputTail tail = new OutputTail();
            InputStream output = tail.output(process.getInputStream());
            InputStream errors = tail.errors(process.getErrorStream());
            if (isPrefixed) {
                Parallel.run(List.of(
                        () -> lines(output).forEach(line -> terminal.printRaw(node + ": " + line)),
                        () -> lines(errors).forEach(line -> terminal.say(node + ": " + line))));
            } else {
                Parallel.run(
                        List.of(() -> forward(output, Terminal.output()), () -> forward(errors, Terminal.errors())));
            }
            int code = process.onExit().join().exitValue();
            if (code != 0) {
                failures.failed(node, code, tail);
            }
            return code;
        });
        return codes.stream().reduce(0, Math::max);
    }

    private static Stream<String> lines(InputStream bytes) {
        return new BufferedReader(new InputStreamReader(bytes, UTF_8)).lines();
    }

    /** If the reader has gone, as {@code head} does, the process finds its own pipe closed, and ends. */
    private static void forward(InputStream from, OutputStream to) {
        try (from) {
            from.transferTo(to);
        } catch (IOException e) {
            if (!"Broken pipe".equals(e.getMessage())) {
                throw new UncheckedIOException("Cannot pass on the command's output: " + e.getMessage(), e);
            }
        }
    }
}
