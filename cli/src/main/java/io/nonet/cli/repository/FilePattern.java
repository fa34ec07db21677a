package io.nonet.cli.repository;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A file, a folder with all that is below it, or a pattern of files. One star stays within a name, and two also match folders. */
final class FilePattern {
    private static final Pattern FIRST_WILD_NAME = Pattern.compile("[^/]*[*?\\[{].*", Pattern.DOTALL);

    /** All that it matches is this or below. */
    final Path start;

    private final PathMatcher rest;

    /** @throws IllegalArgumentException if the text is no pattern */
    FilePattern(Path folder, String text) {
        Matcher wild = FIRST_WILD_NAME.matcher(text);
        boolean isWild = wild.find();
        start = folder.resolve(isWild ? text.substring(0, wild.start()) : text).normalize();
        // In Java, two stars before a slash need at least one folder.
        rest = isWild
                ? folder.getFileSystem().getPathMatcher("glob:" + wild.group().replace("**/", "{,**/}"))
                : any -> true;
    }

    /** @param file absolute */
    boolean matches(Path file) {
        return file.startsWith(start) && rest.matches(start.relativize(file));
    }

    /** The job files that it matches. */
    List<Path> jobFiles() {
        if (!Files.isDirectory(start)) {
            return Files.exists(start) ? List.of(start) : List.of();
        }
        return JobSearch.below(start).stream().filter(this::matches).toList();
    }
}
