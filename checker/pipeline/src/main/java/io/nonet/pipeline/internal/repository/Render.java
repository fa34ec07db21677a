package io.nonet.pipeline.internal.repository;

import io.nonet.cli.internal.host.UserShell;
import io.nonet.cluster.internal.ShutdownHook;
import io.nonet.cluster.internal.TemporaryFolder;
import io.nonet.jobs.internal.parse.JobSource;
import io.nonet.jobs.internal.render.Recipe;
import io.nonet.pipeline.internal.host.Sources;
import io.nonet.pipeline.internal.terraform.ModuleExcerpt;
import io.nonet.pipeline.internal.terraform.TerraformCode;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.support.internal.FileErrors;
import io.nonet.trial.internal.round.Phrases;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Runs the user's command that prints the job of a template. */
public final class Render {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final int SHOWN_LINES = 20;
    private static final int SHOWN_BYTES = 8000;
    private static final String MODULE = "NONET_MODULE";
    private static final String CALL = "# with the values of ";
    private static final String UNKNOWN = "(known after apply)";
    private static final Pattern HEREDOC = Pattern.compile("(?s)\\s*+<<(EOT_*+)\\r?\\n(.*\\n)\\1\\s*+");

    private Render() {}

    /** The command has not printed a job. The message has its output, and so perhaps a secret. */
    public static final class FailedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        FailedException(String problem) {
            super(problem);
        }
    }

    /**
     * Runs it with {@code sh} and without input. A command that names {@code NONET_MODULE} finds a {@link ModuleExcerpt} in that folder.
     *
     * @param folder where it runs
     * @param template its path from there, which the command gets as {@code NONET_FILE}
     * @throws FailedException if it fails, prints no text, or takes more than two minutes
     */
    public static JobFile run(String command, Path folder, String template) {
        return run(command, folder, template, System.getenv());
    }

    /** Works like the overload above, but with no other variables than these. */
    public static JobFile run(String command, Path folder, String template, Map<String, String> environment) {
        // Files, and no pipes: those would stay open for as long as a program runs that it has left in the background.
        try (TemporaryFolder outputs = new TemporaryFolder("nonet-render")) {
            Path job = outputs.path.resolve("job");
            Path errors = outputs.path.resolve("errors");
            ProcessBuilder shell = new ProcessBuilder("sh", "-c", command)
                    .directory(folder.toFile())
                    .redirectInput(new File("/dev/null"))
                    .redirectOutput(job.toFile())
                    .redirectError(errors.toFile());
            shell.environment().keySet().retainAll(environment.keySet());
            shell.environment().putAll(environment);
            UserShell.restoreLocale(shell.environment());
            shell.environment().put("NONET_FILE", template);
            if (usesTerraform(command)) {
                Path module = Files.createDirectory(outputs.path.resolve("module"));
                excerpt(command, folder, template).write(module);
                shell.environment().put(MODULE, module.toString());
            }
            Optional<String> problem = await(shell.start());
            if (problem.isPresent()) {
                throw failed(template, problem.get(), Files.size(errors) > 0 ? errors : job);
            }
            try (InputStream text = Files.newInputStream(job)) {
                JobFile printed = JobFile.read(
                        template + " (rendered)", text, folder.resolve(template).resolveSibling(""));
                if (printed.hcl().strip().endsWith(UNKNOWN)) {
                    throw failed(template, "has printed no job, since Terraform could not compute a value", errors);
                }
                return JobSource.of(printed).withText(unwrapped(printed.hcl()));
            } catch (JobFileException e) {
                throw failed(template, "has printed no job: " + e.getMessage(), errors);
            }
        } catch (IOException e) {
            throw new FailedException("The render command of " + template + " cannot run: " + FileErrors.reason(e));
        }
    }

    static boolean usesTerraform(String command) {
        return command.contains(MODULE);
    }

    /** Such a command for another call than the first. */
    static String withCall(String command, TerraformCode.Call call) {
        List<String> unknown = call.excerpt().unknown();
        return CALL + call.name() + "\n"
                + (unknown.isEmpty() ? "" : Recipe.MORE_PLACEHOLDERS + String.join(", ", unknown) + "\n") + command;
    }

    private static ModuleExcerpt excerpt(String command, Path folder, String template) {
        String lead = "The render command of " + template + " cannot run: ";
        TerraformCode.Call call = new TerraformCode(new Sources(folder))
                .calls(folder.resolve(template).normalize()).stream()
                        .filter(one -> !command.startsWith(CALL) || command.startsWith(CALL + one.name() + "\n"))
                        .findFirst()
                        .orElseThrow(() -> new FailedException(
                                lead + "expected a .tf file with a templatefile or template_file for it, found none"));
        call.mistake().ifPresent(mistake -> {
            throw new FailedException(lead + mistake);
        });
        return call.excerpt();
    }

    /** {@code terraform console} prints a text of several lines as a heredoc. */
    private static String unwrapped(String printed) {
        Matcher heredoc = HEREDOC.matcher(printed);
        return heredoc.matches() ? heredoc.group(2) : printed;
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
