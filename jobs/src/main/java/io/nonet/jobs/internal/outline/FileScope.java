package io.nonet.jobs.internal.outline;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where a job file finds the files that it reads.
 *
 * <p>Nomad starts each path at its working folder, and nobody tells Nonet where a user runs Nomad. That may be Nonet's own working folder,
 * the job file's folder, or one above that.
 *
 * @param root nothing outside of it is read
 * @param folders those in which Nomad may run, the likeliest first
 */
public record FileScope(Path root, List<Path> folders) {
    public FileScope {
        folders = List.copyOf(folders);
    }

    /** The root is that of the file's Git repository. Without one, it is the working folder if that has the file, and else the file's folder. */
    public static FileScope of(Path jobFile, Path workingFolder) {
        Path working = workingFolder.toAbsolutePath().normalize();
        Path own = jobFile.toAbsolutePath().normalize().resolveSibling("");
        List<Path> upwards =
                Stream.iterate(own, Objects::nonNull, Path::getParent).toList();
        Path root = upwards.stream()
                .filter(folder -> Files.exists(folder.resolve(".git")))
                .findFirst()
                .orElse(own.startsWith(working) ? working : own);
        return new FileScope(
                root,
                Stream.concat(Stream.of(working), upwards.stream())
                        .filter(folder -> folder.startsWith(root))
                        .distinct()
                        .toList());
    }

    /** Returns this scope in a copy of the root. */
    public FileScope in(Path copy) {
        return new FileScope(
                copy,
                folders.stream()
                        .map(folder -> copy.resolve(root.relativize(folder)))
                        .toList());
    }

    /** Returns this scope with those folders first from which a job file reads such a file. */
    public FileScope preferring(String hcl, Predicate<Path> which) {
        List<String> named = ReadFiles.of(hcl);
        return new FileScope(
                root,
                folders.stream()
                        .sorted(Comparator.comparing(folder -> named.stream()
                                .flatMap(path -> resolve(folder, path).stream())
                                .noneMatch(which)))
                        .toList());
    }

    /** Git's own folder may have credentials. */
    public boolean contains(Path path) {
        return path.startsWith(root) && !path.startsWith(root.resolve(".git"));
    }

    /** All that a path in the job file may mean. */
    public List<Path> bindings(String named) {
        return folders.stream()
                .flatMap(folder -> resolve(folder, named).stream())
                .distinct()
                .toList();
    }

    /** The folders from which most of the plain paths in a job file exist. If none does anywhere, the file's own comes first. */
    public List<Path> fitting(Path jobFile, String hcl) {
        List<String> named = ReadFiles.of(hcl).stream()
                .filter(path -> !path.matches("[./]*"))
                .toList();
        Map.Entry<Long, List<Path>> best = folders.stream()
                .collect(Collectors.groupingBy(
                        folder -> named.stream()
                                .flatMap(path -> resolve(folder, path).stream())
                                .filter(Files::exists)
                                .count(),
                        TreeMap::new,
                        Collectors.toList()))
                .lastEntry();
        return best.getKey() > 0
                ? best.getValue()
                : Stream.concat(Stream.of(jobFile.normalize().resolveSibling("")), folders.stream())
                        .distinct()
                        .toList();
    }

    private Optional<Path> resolve(Path folder, String named) {
        try {
            return Optional.of(folder.resolve(named).normalize()).filter(this::contains);
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }
}
