package io.nonet.pipeline.internal.fix;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One unified diff of several files, for {@code git apply} and {@code patch -p1}. */
final class GitDiff {
    private static final int CONTEXT = 3;

    private final Path folder;
    /** It has a character for each byte, so that the diff has exactly the bytes of the files. */
    private final StringBuilder diff = new StringBuilder();

    /**
     * An empty diff.
     *
     * @param workingDirectory without symbolic links, like the files
     * @param files all that it will have
     */
    GitDiff(Path workingDirectory, List<Path> files) {
        // Git takes no path that leads upwards.
        Path start = files.stream().allMatch(file -> file.startsWith(workingDirectory))
                ? workingDirectory
                : requireNonNull(files.get(0).getParent());
        this.folder = upwards(start)
                .filter(around -> files.stream().allMatch(file -> file.startsWith(around)))
                .findFirst()
                .orElseThrow();
    }

    private static Stream<Path> upwards(Path start) {
        return Stream.iterate(start, Objects::nonNull, Path::getParent);
    }

    /** Where to apply it: the working directory if all files are in that, else the nearest folder that has them all. */
    Path folder() {
        return folder;
    }

    void add(Path file, byte[] before, byte[] after) {
        List<String> old = lines(before);
        List<String> unified =
                UnifiedDiffUtils.generateUnifiedDiff("", "", old, DiffUtils.diff(old, lines(after)), CONTEXT);
        if (unified.isEmpty()) {
            return;
        }
        diff.append("--- " + header("a/" + name(file)) + "\n+++ " + header("b/" + name(file)) + "\n");
        for (String line : unified.subList(2, unified.size())) {
            diff.append(line)
                    .append(
                            line.startsWith("@")
                                    ? "\n"
                                    : line.endsWith("\n") ? "" : "\n\\ No newline at end of file\n");
        }
    }

    byte[] bytes() {
        return diff.toString().getBytes(ISO_8859_1);
    }

    /** Each with its line end. */
    private static List<String> lines(byte[] bytes) {
        return List.of(new String(bytes, ISO_8859_1).split("(?<=\n)", 0));
    }

    /**
     * Without a line {@code diff --git}, Git takes a path from its working directory. But one that begins like that directory's own path it
     * takes from the top of the repository ({@code guess_p_value} in its {@code apply.c}).
     */
    private Path name(Path file) {
        Path name = folder.relativize(file);
        return upwards(folder)
                .filter(top -> Files.exists(top.resolve(".git")))
                .findFirst()
                .filter(top -> !top.equals(folder) && name.startsWith(top.relativize(folder)))
                .map(top -> top.relativize(file))
                .orElse(name);
    }

    /** A path as Git writes it. */
    private static String header(String path) {
        String bytes = new String(path.getBytes(UTF_8), ISO_8859_1);
        if (bytes.chars().noneMatch(GitDiff::needsEscape)) {
            return bytes + (bytes.contains(" ") ? "\t" : "");
        }
        return bytes.chars()
                .mapToObj(one -> needsEscape(one) ? "\\%03o".formatted(one) : Character.toString(one))
                .collect(Collectors.joining("", "\"", "\""));
    }

    private static boolean needsEscape(int character) {
        return character < ' ' || character == '"' || character == '\\';
    }
}
