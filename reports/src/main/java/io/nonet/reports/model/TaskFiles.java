package io.nonet.reports.model;

import io.nonet.reports.model.internal.UnusableFolderException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The output and events of tasks, which a failed run has in {@code tasks/} beside its run file. */
final class TaskFiles {
    static final String FOLDER = "tasks/";

    private static final int MAX_FILES = 1000;
    /** Nonet writes no other names. A browser shows such a file as text, and its path is a valid link. */
    private static final Pattern OWN = Pattern.compile("tasks(/[\\w.~-]+)+\\.txt");

    private TaskFiles() {}

    /** Their paths, relative to the run file. */
    static List<String> list(Path runFile) {
        Path tasks = runFile.toAbsolutePath().normalize().resolveSibling(FOLDER);
        if (!Files.isDirectory(tasks)) {
            return List.of();
        }
        try (Stream<Path> found = Files.walk(tasks, 2)) {
            return found.filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
                    .map(file -> FOLDER + tasks.relativize(file).toString().replace('\\', '/'))
                    .filter(OWN.asMatchPredicate())
                    .sorted()
                    .limit(MAX_FILES)
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            throw new UnusableFolderException(
                    "The output of the tasks in " + tasks + " can't be read",
                    "Check the permissions of that folder, or move it away.",
                    e);
        }
    }
}
