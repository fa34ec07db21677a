package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;

/**
 * Runs {@code nonet} commands, each in its own process.
 *
 * @param folder the working directory
 * @param api the address of DigitalOcean's API, or of a fake
 */
record TestingCommands(Path folder, URI api, String token, Map<String, String> variables) {
    private static final Pattern WORD = Pattern.compile("'([^']*)'|(\\S+)");

    TestingCommands(Path folder, URI api, String token) {
        this(folder, api, token, Map.of());
    }

    /** The result of a command: its exit code, command line and output. */
    record Ended(int exit, String line, String output) {
        /** The command line and its output, for the message of a failed assertion. */
        String text() {
            return line + "\n" + output;
        }
    }

    /** Runs a {@code nonet} command until it ends. Words of the command line may be in single quotes. */
    Ended run(Duration limit, String line) {
        return run(limit, "nonet " + line, command(line));
    }

    /** Runs a command until it prints a text, then gives it a signal, and waits for its end. */
    void stopAt(String text, Duration limit, String line, Consumer<Process> signal) throws IOException {
        Path output = Files.createTempFile(folder, "output-", "");
        Process process = start(command(line), output);
        try {
            Awaitility.await(text)
                    .atMost(limit)
                    .untilAsserted(() -> assertThat(output).content().contains(text));
            signal.accept(process);
            assertThat(process.onExit()).succeedsWithin(limit);
        } finally {
            process.destroyForcibly();
        }
    }

    /** Starts a command that goes on by itself. */
    TestingCommand start(String line) throws IOException {
        Path output = Files.createTempFile(folder, "output-", "");
        return new TestingCommand(start(command(line), output), output, output);
    }

    /** Runs another program of the class path until it ends. */
    Ended run(Duration limit, Class<?> program, String line) {
        return run(limit, line, command(program, line));
    }

    private static List<String> command(String line) {
        return command(Main.class, line);
    }

    private static List<String> command(Class<?> program, String line) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                program.getName()));
        WORD.matcher(line)
                .results()
                .forEach(word -> command.add(word.group(1) == null ? word.group(2) : word.group(1)));
        return command;
    }

    /** Runs a shell script until it ends. */
    Ended shell(Duration limit, String script) {
        return run(limit, script, List.of("sh", "-ec", script));
    }

    private Ended run(Duration limit, String line, List<String> command) {
        try {
            Path output = Files.createTempFile(folder, "output-", "");
            Process process = start(command, output);
            boolean ended = process.waitFor(limit.toSeconds(), TimeUnit.SECONDS);
            if (!ended) {
                process.destroyForcibly();
            }
            String text = Files.readString(output);
            Files.delete(output);
            return new Ended(ended ? process.exitValue() : -1, line, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private Process start(List<String> command, Path output) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
                .redirectOutput(output.toFile());
        builder.environment().put("DIGITALOCEAN_API_URL", api.toString());
        builder.environment().put("DIGITALOCEAN_TOKEN", token);
        builder.environment().put("XDG_CACHE_HOME", folder.resolve("cache").toString());
        builder.environment().putAll(variables);
        return builder.start();
    }
}
