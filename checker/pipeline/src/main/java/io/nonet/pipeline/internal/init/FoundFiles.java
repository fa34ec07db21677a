package io.nonet.pipeline.internal.init;

import io.nonet.pipeline.internal.read.JobPaths;
import io.nonet.scenarios.workload.JobFileException;
import io.nonet.trial.internal.git.Git;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The job files for {@code nonet init}. All paths are absolute.
 *
 * @param folders those that were searched, in which new files will count
 * @param ignored the folders and files with jobs that Git ignores, unless the user has named them
 */
public record FoundFiles(List<Path> files, List<Path> folders, List<Path> ignored) {
    public FoundFiles {
        files = List.copyOf(files);
        folders = List.copyOf(folders);
        ignored = List.copyOf(ignored);
    }

    /** Searches the given paths, and throws a {@link JobFileException} if they have no job. */
    public static FoundFiles search(Path folder, List<Path> given) {
        List<Path> all = JobPaths.search(folder, given);
        List<Path> named =
                given.stream().map(path -> folder.resolve(path).normalize()).toList();
        String listed = new Git(folder, Map.of())
                .run("ls-files", "-z", "--others", "--ignored", "--exclude-standard", "--directory")
                .output();
        List<Path> ignored = Stream.of(listed.split("\0", -1))
                .map(name -> folder.resolve(name).normalize())
                .filter(path -> !path.equals(folder.normalize())
                        && named.stream().noneMatch(one -> one.startsWith(path))
                        && all.stream().anyMatch(file -> file.startsWith(path)))
                .toList();
        List<Path> files = all.stream()
                .filter(file -> ignored.stream().noneMatch(file::startsWith))
                .toList();
        if (files.isEmpty()) {
            throw new JobFileException("Git ignores all job files here, such as " + folder.relativize(all.get(0))
                    + "; name those that you want");
        }
        return new FoundFiles(files, named.stream().filter(Files::isDirectory).toList(), ignored);
    }
}
