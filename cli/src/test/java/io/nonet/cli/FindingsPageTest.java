package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cli.repository.Accepted;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** {@code docs/findings.md} explains the findings that the code makes. No list has all their ids, so this reads the sources. */
class FindingsPageTest {
    private static final String ID = "([a-z]+(?:-[a-z]+)*)";
    private static final String HEADING = "(?m)^### `" + ID + "`$";
    private static final String ROW = "(?m)^\\| `" + ID + "` \\|";

    private static final List<String> SOURCES = new ArrayList<>();
    private static String page = "";

    @BeforeAll
    static void read() throws IOException {
        page = Files.readString(Path.of("../docs/findings.md"));
        for (String folder : List.of(
                "../trial/src/main/java",
                "src/main/java/io/nonet/cli/trial",
                "src/main/java/io/nonet/cli/repository")) {
            try (Stream<Path> files = Files.walk(Path.of(folder))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    SOURCES.add(Files.readString(file));
                }
            }
        }
    }

    @Test
    void explainsEachIdOfTheCodeOnce() {
        Set<String> ids = idsGivenTo("failure|cause|note|loss|excused|inconclusive|finding|JobFinding");
        ids.addAll(Accepted.IDS);
        ids.add("inconclusive");

        assertThat(Stream.concat(matches(HEADING, page), matches(ROW, page))).containsExactlyInAnyOrderElementsOf(ids);
    }

    @Test
    void hasHeadingsForFailuresToLinkTo() {
        assertThat(matches(HEADING, page))
                .containsAll(idsGivenTo("failure|loss"))
                .containsAll(Accepted.IDS);
    }

    /** The texts and constants in the first argument of these methods. */
    private static Set<String> idsGivenTo(String methods) {
        Set<String> ids = new TreeSet<>();
        for (String source : SOURCES) {
            matches("\\b(?:" + methods + ")\\(([^,()]*),", source).forEach(argument -> {
                matches("\"" + ID + "\"", argument).forEach(ids::add);
                matches("\\b([A-Z_]{2,})\\b", argument).forEach(name -> ids.addAll(valuesOf(name, source)));
            });
        }
        return ids;
    }

    /** The value of a constant of this source, or else of any. */
    private static List<String> valuesOf(String constant, String source) {
        String declaration = "String " + constant + " = \"" + ID + "\"";
        List<String> own = matches(declaration, source).toList();
        return own.isEmpty()
                ? SOURCES.stream().flatMap(other -> matches(declaration, other)).toList()
                : own;
    }

    private static Stream<String> matches(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().map(match -> match.group(1));
    }
}
