package io.nonet.cli;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Compares the program with the features of the last release, which are listed in text files under {@code src/test/resources/released}.
 *
 * <p>A line is {@code OWNER: FEATURE}, such as a command and its option, and may end with the limit {@code [required]}. Add
 * lines only at a release: copy {@code cli/target/released/}, which these tests write, over that folder.
 */
public final class ReleasedLines {
    static final Path FOLDER = Path.of("src/test/resources/released");

    private ReleasedLines() {}

    static List<String> read(String file) throws IOException {
        List<String> lines = Files.readAllLines(FOLDER.resolve(file));
        assertThat(lines).as("lines of " + file).isNotEmpty();
        return lines;
    }

    /** Fails if a program that uses the features in a file could break with the present ones. */
    public static void requireKept(String file, Collection<String> now) throws IOException {
        Path written = Path.of("target/released").resolve(file);
        Files.createDirectories(written.getParent());
        Files.write(written, new TreeSet<>(now));
        assertThat(broken(limitsByOffer(read(file)), limitsByOffer(now)))
                .as(
                        "changes since the last release (%s) that break scripts. If users gain by them, edit that file, and"
                                + " give the upgrade step in CHANGELOG.md",
                        FOLDER.resolve(file))
                .isEmpty();
    }

    private static List<String> broken(Map<String, Set<String>> released, Map<String, Set<String>> now) {
        List<String> broken = new ArrayList<>();
        released.forEach((offer, limits) -> {
            if (!now.containsKey(offer)) {
                broken.add("gone or changed: " + offer);
            } else if (!limits.containsAll(now.get(offer))) {
                broken.add("was " + limits + ", is " + now.get(offer) + ": " + offer);
            }
        });
        Set<String> owners = new TreeSet<>();
        released.keySet().forEach(offer -> owners.add(owner(offer)));
        now.forEach((offer, limits) -> {
            if (!released.containsKey(offer) && owners.contains(owner(offer)) && limits.contains("required")) {
                broken.add("new, and " + limits + ": " + offer);
            }
        });
        return broken;
    }

    private static String owner(String offer) {
        return offer.substring(0, offer.indexOf(": "));
    }

    private static Map<String, Set<String>> limitsByOffer(Collection<String> lines) {
        return lines.stream()
                .map(line -> line.split(" \\[", 2))
                .collect(toMap(
                        parts -> parts[0],
                        parts -> parts.length == 1
                                ? Set.of()
                                : new TreeSet<>(
                                        List.of(parts[1].replace("]", "").split(", "))),
                        (one, other) -> one,
                        TreeMap::new));
    }
}
