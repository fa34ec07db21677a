package io.nonet.pipeline.internal.repository;

import java.nio.file.Path;
import java.util.List;

/**
 * Files that the user keeps out of the search for jobs and for changes.
 *
 * @param files patterns
 */
record Exclusion(List<FilePattern> files, String reason) {
    Exclusion {
        files = List.copyOf(files);
    }

    boolean has(Path file) {
        return files.stream().anyMatch(pattern -> pattern.matches(file));
    }
}
