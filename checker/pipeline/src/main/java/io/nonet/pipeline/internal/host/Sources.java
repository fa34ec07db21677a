package io.nonet.pipeline.internal.host;

import io.nonet.support.internal.Utf8;
import io.nonet.trial.internal.git.Git;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Lists the files in and below a folder, except those that Git ignores. Thread-safe. */
public final class Sources {
    private static final int LARGEST = 1 << 20;
    private static final int DEEPEST = 12;

    public final Path root;
    /** Absolute and sorted. */
    public final List<Path> files;

    public Sources(Path root) {
        this.root = root;
        Git.Answer known = new Git(root, Map.of()).run("ls-files", "-z", "--cached", "--others", "--exclude-standard");
        Stream<File> all = known.hasSucceeded() && !known.output().isEmpty()
                ? Stream.of(known.output().split("\0", -1)).map(name -> new File(root.toFile(), name))
                : below(root.toFile(), DEEPEST);
        this.files = all.filter(file -> file.isFile() && file.getPath().chars().noneMatch(Character::isISOControl))
                .map(File::toPath)
                .filter(file -> !name(file).matches("(.*/)?(\\.[^/]*|node_modules|runs)/.*"))
                .distinct()
                .sorted()
                .toList();
    }

    private static Stream<File> below(File file, int depth) {
        File[] entries = depth == 0 ? null : file.listFiles();
        return entries == null
                ? Stream.of(file)
                : Stream.of(entries)
                        .flatMap(entry -> below(entry, Files.isSymbolicLink(entry.toPath()) ? 0 : depth - 1));
    }

    /** Returns its path from the root. */
    public String name(Path file) {
        return root.relativize(file).toString();
    }

    /** Returns the files whose path from a folder matches a regular expression. */
    public List<Path> in(Path folder, String pattern) {
        Predicate<String> matches = Pattern.compile(pattern).asMatchPredicate();
        return files.stream()
                .filter(file -> file.startsWith(folder)
                        && matches.test(folder.relativize(file).toString()))
                .toList();
    }

    /** The folders from that of a file up to the root. */
    public List<Path> above(Path file) {
        return Stream.iterate(file.getParent(), folder -> folder != null && folder.startsWith(root), Path::getParent)
                .toList();
    }

    /** The first megabyte of a file, for a search; empty if it cannot be read. */
    public static String text(Path file) {
        return text(file, LARGEST);
    }

    public static String text(Path file, int bytes) {
        if (!Files.isRegularFile(file)) {
            return "";
        }
        try (InputStream stream = Files.newInputStream(file)) {
            return Utf8.forSearch(stream.readNBytes(bytes));
        } catch (IOException e) {
            return "";
        }
    }
}
