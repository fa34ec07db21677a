package io.nonet.pipeline.internal.repository;

import io.nonet.cluster.ShutdownHook;
import io.nonet.observe.FileErrors;
import io.nonet.pipeline.internal.host.UserShell;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.trial.internal.git.TemporaryFolder;
import io.nonet.trial.internal.round.Phrases;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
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
        ShutdownHook hook = new ShutdownHook("end a render command", () -> UserShell.stop(process));
        hook.add();
        try {
            if (!process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS)) {
                return Optional.of("has not ended within " + Phrases.time(LIMIT));
            }
            return process.exitValue() == 0
                    ? Optional.empty()
                    : Optional.of("has ended with exit code " + process.exitValue());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("was interrupted");
        } finally {
            UserShell.stop(process);
            hook.remove();
        }
    }

    private static FailedException failed(String template, String problem, Path output) throws IOException {
        List<String> lines = UserShell.lastLines(output, SHOWN_BYTES);
        return new FailedException("The render command of " + template + " " + problem + "."
                + lines.stream()
                        .skip(Math.max(0, lines.size() - SHOWN_LINES))
                        .map("\n  "::concat)
                        .collect(Collectors.joining()));
    }
}
