package io.nonet.image.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.nonet.cluster.internal.ResourcePath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The folder {@code images} of Nonet's repository, of which this library's jar has a copy. Paths start in that folder. */
public final class RecipeFiles {
    private static final SortedMap<String, byte[]> ALL = ResourcePath.read(
            requireNonNull(RecipeFiles.class.getResource("images/versions.env")), RecipeFiles::readBeside);

    private RecipeFiles() {}

    public static String text(String path) {
        return new String(requireNonNull(ALL.get(path), path), UTF_8);
    }

    /** A value of {@code versions.env}, such as that of {@code TOXIPROXY_VERSION}. */
    public static String version(String name) {
        return text("versions.env")
                .lines()
                .filter(line -> line.startsWith(name + "="))
                .map(line -> line.substring(name.length() + 1))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("images/versions.env does not set " + name));
    }

    /** The files whose paths begin with one of these, in the order of their paths. */
    static SortedMap<String, byte[]> startingWith(String... beginnings) {
        SortedMap<String, byte[]> found = new TreeMap<>(ALL);
        found.keySet().removeIf(path -> Stream.of(beginnings).noneMatch(path::startsWith));
        return found;
    }

    /** A jar does not store which files are executable. */
    static boolean isScript(byte[] content) {
        return content.length > 1 && content[0] == '#' && content[1] == '!';
    }

    private static SortedMap<String, byte[]> readBeside(Path one) throws IOException {
        Path folder = requireNonNull(one.getParent());
        SortedMap<String, byte[]> contents = new TreeMap<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                contents.put(folder.relativize(file).toString(), Files.readAllBytes(file));
            }
        }
        return contents;
    }
}
