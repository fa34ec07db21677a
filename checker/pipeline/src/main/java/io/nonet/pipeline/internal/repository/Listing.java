package io.nonet.pipeline.internal.repository;

import io.nonet.cli.internal.host.InputFile.WrongFileException;
import io.nonet.cli.internal.settings.Key;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The job files and patterns that one version of {@code nonet.yaml} names, whether they exist or not. */
record Listing(Set<Path> files, List<FilePattern> patterns, List<Exclusion> exclusions) {
    /** Empty if the text is wrong. */
    static Optional<Listing> of(String text, Path folder, List<Key> keys) {
        try {
            JobsReader read = new JobsReader("", text, folder, keys);
            return Optional.of(new Listing(
                    read.jobs.stream().flatMap(job -> job.files.stream()).collect(Collectors.toSet()),
                    read.jobs.stream()
                            .flatMap(job -> job.each.stream())
                            .map(pattern -> new FilePattern(folder, pattern))
                            .toList(),
                    read.exclusions));
        } catch (WrongFileException e) {
            return Optional.empty();
        }
    }

    /** Whether a job at this path would be tried. */
    boolean has(Path file) {
        return files.contains(file) || (!excludes(file) && patterns.stream().anyMatch(pattern -> pattern.finds(file)));
    }

    boolean excludes(Path file) {
        return exclusions.stream().anyMatch(excluded -> excluded.has(file));
    }
}
