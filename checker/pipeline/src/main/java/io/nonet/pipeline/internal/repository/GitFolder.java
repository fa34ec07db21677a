package io.nonet.pipeline.internal.repository;

import io.nonet.trial.internal.git.Git;
import java.nio.file.Path;
import java.util.Map;

/** Finds the root of a Git repository. */
public final class GitFolder {
    private GitFolder() {}

    /** The root of the Git repository that a folder is in; the folder itself if there is none. */
    public static Path root(Path folder) {
        return folder.resolve(new Git(folder, Map.of())
                        .run("rev-parse", "--show-cdup")
                        .line()
                        .orElse(""))
                .normalize();
    }
}
