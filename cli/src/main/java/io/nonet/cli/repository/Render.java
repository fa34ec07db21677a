package io.nonet.cli.repository;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nonet.cli.command.HumanText;
import io.nonet.cli.command.TemporaryFolder;
import io.nonet.cluster.ShutdownHook;
import io.nonet.observe.FileErrors;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Runs the user's command that prints the job of a template. */
public final class Render {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final int SHOWN_LINES = 20;
    private static final int SHOWN_BYTES = 8000;

    private Render() {}

    /** The command has not printed a job. The message has its output, and so perhaps a secret. */
    public static final class FailedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        FailedException(String problem) {
            super(problem);
        }

        public FailedException without(UnaryOperator<String> secrets) {
            return new FailedException(secrets.apply(String.valueOf(getMessage())));
        }
    }

    /**
     * Runs it with {@code sh} and without input.
     *
     * @param folder where it runs
     * @param template its path from there, which the command gets as {@code NONET_FILE}
     * @throws FailedException if it fails, prints no text, or takes more than two minutes
     */
    public static JobFile run(String command, Path folder, String template) {
        // Files, and no pipes: those would stay open for as long as a program runs that it has left in the background.
        try (TemporaryFolder outputs = new TemporaryFolder("nonet-render")) {
            Path job = outputs.path.resolve("job");
            Path errors = outputs.path.resolve("errors");
            ProcessBuilder shell = new ProcessBuilder("sh", "-c", command)
                    .directory(folder.toFile())
                    .redirectInput(new File("/dev/null"))
                    .redirectOutput(job.toFile())
                    .redirectError(errors.toFile());
            shell.environment().put("NONET_FILE", template);
            Optional<String> problem = await(shell.start());
            if (problem.isPresent()) {
                throw failed(template, problem.get(), Files.size(errors) > 0 ? errors : job);
            }
            try (InputStream text = Files.newInputStream(job)) {
                return JobFile.read(
                        template + " (rendered)", text, folder.resolve(template).resolveSibling(""));
            } catch (JobFileException e) {
                throw failed(template, "has printed no job: " + e.getMessage(), errors);
            }
        } catch (IOException e) {
            throw new FailedException("The render command of " + template + " cannot run: " + FileErrors.reason(e));
        }
    }

    /** Returns what went wrong. */
    private static Optional<String> await(Process process) {
        ShutdownHook hook = new ShutdownHook("end a render command", () -> stop(process));
        hook.add();
        try {
            if (!process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS)) {
                return Optional.of("has not ended within " + HumanText.duration(LIMIT));
            }
            return Optional.of("has ended with exit code " + process.exitValue())
                    .filter(any -> process.exitValue() != 0);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("was interrupted");
        } finally {
            stop(process);
            hook.remove();
        }
    }

    private static void stop(Process process) {
        // The shell first, which would otherwise go on with its next command.
        List<ProcessHandle> children = process.descendants().toList();
        process.destroy();
        children.forEach(ProcessHandle::destroy);
    }

    /** Whole lines only: part of a line could be part of a secret, which nobody would recognize. */
    private static FailedException failed(String template, String problem, Path output) throws IOException {
        try (InputStream text = Files.newInputStream(output)) {
            long skipped = Math.max(0, Files.size(output) - SHOWN_BYTES);
            text.skipNBytes(skipped);
            List<String> lines = new String(text.readNBytes(SHOWN_BYTES), UTF_8)
                    .lines()
                    .skip(skipped > 0 ? 1 : 0)
                    .toList();
            return new FailedException("The render command of " + template + " " + problem + "."
                    + lines.stream()
                            .skip(Math.max(0, lines.size() - SHOWN_LINES))
                            .map("\n  "::concat)
                            .collect(Collectors.joining()));
        }
    }
}
