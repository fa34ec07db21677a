package io.nonet.pipeline.internal.repository;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A file, a folder with all that is below it, or a pattern of files. One star stays within a name, and two also match folders. */
final class FilePattern {
    private static final int MOST_DOUBLE_STARS = 4;
    private static final Pattern FIRST_WILD_NAME = Pattern.compile("[^/]*[*?\\[{].*", Pattern.DOTALL);

    /** All that it matches is this or below. */
    final Path start;

    private final List<PathMatcher> rest;

    /** @throws IllegalArgumentException if the text is no pattern */
    FilePattern(Path folder, String text) {
        Matcher wild = FIRST_WILD_NAME.matcher(text);
        boolean isWild = wild.find();
        start = folder.resolve(isWild ? text.substring(0, wild.start()) : text).normalize();
        rest = isWild
                ? spellings(wild.group())
                        .map(glob -> folder.getFileSystem().getPathMatcher("glob:" + glob))
                        .toList()
                : List.of(any -> true);
    }

    /** In Java, two stars before a slash need at least one folder. So this has each of the first few with and without them. */
    private static Stream<String> spellings(String glob) {
        String[] parts = glob.split("\\*\\*/", MOST_DOUBLE_STARS + 1);
        Stream<String> all = Stream.of(parts[0]);
        for (String part : List.of(parts).subList(1, parts.length)) {
            all = all.flatMap(start -> Stream.of(start + part, start + "**/" + part));
        }
        return all;
    }

    /** @param file absolute */
    boolean matches(Path file) {
        return file.startsWith(start) && rest.stream().anyMatch(glob -> glob.matches(start.relativize(file)));
    }

    /** Whether it matches a file that a search does not pass over. */
    boolean finds(Path file) {
        return matches(file)
                && IntStream.range(start.getNameCount(), file.getNameCount())
                        .mapToObj(file::getName)
                        .noneMatch(JobSearch::passesOver);
    }

    /** The job files that it matches. */
    List<Path> jobFiles() {
        if (!Files.isDirectory(start)) {
            return Files.exists(start) ? List.of(start) : List.of();
        }
        return JobSearch.below(start).stream().filter(this::matches).toList();
    }
}
