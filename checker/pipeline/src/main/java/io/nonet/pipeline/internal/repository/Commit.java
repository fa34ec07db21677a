package io.nonet.pipeline.internal.repository;

import io.nonet.support.internal.Utf8;
import io.nonet.trial.internal.git.Git;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/**
 * The files that a Git commit, or the working tree, has changed. All paths are absolute.
 *
 * @param parent the revision before it
 * @param files all that it has added, edited or deleted
 */
record Commit(Git git, String parent, Set<Path> files, Set<Path> added) {
    Commit {
        files = Collections.unmodifiableSet(new TreeSet<>(files));
        added = Set.copyOf(added);
    }

    /** Empty if there was no such file. */
    String textBefore(Path file) {
        return Utf8.withoutMark(
                git.run("cat-file", "blob", parent + ":" + git.folder().relativize(file))
                        .output());
    }
}
