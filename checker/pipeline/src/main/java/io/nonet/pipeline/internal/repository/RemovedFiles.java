package io.nonet.pipeline.internal.repository;

import io.nonet.trial.internal.git.Git;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Tells a job file that was deleted from a mistyped path: Git has had it.
 *
 * <p>A deleted file gets a reminder, and a mistyped path fails. A shallow clone lacks that history. There, a missing file or a pattern
 * without files fails in the change that adds it. Afterwards it gets the reminder, and only a pattern whose folder is missing still
 * fails. Outside of Git, each of them fails.
 */
record RemovedFiles(Path folder) {
    boolean include(Path file) {
        return hasHad(file, file::equals);
    }

    /** Whether the files of a pattern were. */
    boolean include(FilePattern pattern) {
        return hasHad(pattern.start, file -> pattern.matches(file) && !Files.exists(file));
    }

    /** A shallow clone, as most CI systems make it, knows only the latest commits. */
    boolean mayBeIncomplete() {
        return git().run("rev-parse", "--is-shallow-repository").line().equals(Optional.of("true"));
    }

    private boolean hasHad(Path start, Predicate<Path> which) {
        Path root = GitFolder.root(folder);
        Git.Answer log = git().run(
                        "--literal-pathspecs",
                        "log",
                        "--full-history",
                        "--no-renames",
                        "--root",
                        "--format=",
                        "--name-only",
                        "-z",
                        "--",
                        start.toString());
        return Stream.of(log.output().split("\0", -1))
                .filter(name -> !name.isEmpty())
                .map(root::resolve)
                .anyMatch(which);
    }

    private Git git() {
        return new Git(folder, Map.of());
    }
}
