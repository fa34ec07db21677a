package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A {@code nonet} command that runs in its own process. */
record TestingCommand(Process process, Path output, Path errors) {
    private static final Duration ENDS_WITHIN = Duration.ofSeconds(90);

    /** Starts a command in a folder, and writes its output to files there. */
    static TestingCommand start(Path folder, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-jar",
                System.getProperty("nonet.jar")));
        command.addAll(List.of(arguments));
        Path output = Files.createTempFile(folder, arguments[0], ".out");
        Path errors = Files.createTempFile(folder, arguments[0], ".err");
        Process process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectOutput(output.toFile())
                .redirectError(errors.toFile())
                .start();
        return new TestingCommand(process, output, errors);
    }

    /** Waits for a line of output with this beginning, and returns it. */
    String line(String beginning, Duration limit) {
        await("a line that begins with " + beginning)
                .atMost(limit)
                .failFast("it has ended: " + said(), () -> !process.isAlive())
                .until(() -> find(beginning).isPresent());
        return find(beginning).orElseThrow();
    }

    private Optional<String> find(String beginning) {
        return read(output).lines().filter(line -> line.startsWith(beginning)).findFirst();
    }

    /** Ends the process by SIGTERM, and waits until it has ended. */
    void end() throws InterruptedException {
        process.destroy();
        assertThat(process.waitFor(ENDS_WITHIN.toSeconds(), TimeUnit.SECONDS)).isTrue();
    }

    /** Waits until the command has ended by itself; returns its exit code. */
    int exitCode() throws InterruptedException {
        assertThat(process.waitFor(ENDS_WITHIN.toSeconds(), TimeUnit.SECONDS))
                .as(said())
                .isTrue();
        return process.exitValue();
    }

    /** Waits until the command has ended by itself, and fails unless it has this exit code. Stops it after the limit. */
    void requireExit(int expected, Duration limit) throws InterruptedException {
        boolean hasEnded;
        try {
            hasEnded = process.waitFor(limit.toSeconds(), TimeUnit.SECONDS);
        } finally {
            end();
        }
        String printed = printed();
        assertThat(hasEnded).as("it has ended: %s", printed).isTrue();
        assertThat(process.exitValue()).as("the exit code after: %s", printed).isEqualTo(expected);
    }

    /** What the command has printed on standard error, and then on standard output. */
    String printed() {
        return said() + read(output);
    }

    /** What the command has printed on standard error. */
    String said() {
        return read(errors);
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
