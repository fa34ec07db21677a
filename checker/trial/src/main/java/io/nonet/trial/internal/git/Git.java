package io.nonet.trial.internal.git;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nonet.cluster.internal.Parallel;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs the user's {@code git}.
 *
 * @param folder where it runs
 * @param variables that it gets besides those of this process
 */
public record Git(Path folder, Map<String, String> variables) {
    /** A folder from an archive can name programs in its {@code .git}, and even a clone can contain a bare repository that does. */
    private static final List<String> GIT = List.of(
            "git", "-c", "core.fsmonitor=", "-c", "core.hooksPath=/dev/null", "-c", "safe.bareRepository=explicit");

    /**
     * What it has printed.
     *
     * @param complaint its standard error, or why it did not run
     */
    public record Answer(boolean hasSucceeded, String output, String complaint) {
        /** Returns its output without the end of the line; empty if it has failed. */
        public Optional<String> line() {
            return Optional.of(output.replaceFirst("\\n\\z", "")).filter(any -> hasSucceeded);
        }
    }

    public Answer run(String... arguments) {
        List<String> command = new ArrayList<>(GIT);
        command.addAll(List.of(arguments));
        ProcessBuilder git =
                new ProcessBuilder(command).directory(folder.toFile()).redirectInput(new File("/dev/null"));
        // Git sets these for its hooks, relative to another folder.
        git.environment().keySet().removeAll(List.of("GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE"));
        git.environment().putAll(variables);
        try {
            Process process = git.start();
            // Both at once, since it stops when either pipe is full.
            List<String> texts = Parallel.map(List.of(process.getInputStream(), process.getErrorStream()), Git::text);
            return new Answer(process.waitFor() == 0, texts.get(0), texts.get(1).strip());
        } catch (IOException | UncheckedIOException e) {
            return new Answer(false, "", "the command git does not run: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Answer(false, "", "interrupted");
        }
    }

    private static String text(InputStream stream) {
        try (stream) {
            return new String(stream.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
