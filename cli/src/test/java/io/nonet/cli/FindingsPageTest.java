package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cli.repository.Accepted;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** {@code docs/findings.md} explains each finding that the code makes, and a test produces it. No list has all their ids, so this
 * reads the sources. */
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
        assertThat(Stream.concat(matches(HEADING, page), matches(ROW, page)))
                .containsExactlyInAnyOrderElementsOf(allIds());
    }

    @Test
    void eachIdOfTheCodeHasATestThatExpectsIt() throws IOException {
        Map<String, String> tests = Files.readAllLines(Path.of("src/test/resources/findings-and-tests.txt")).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(" +", -1))
                .collect(Collectors.toMap(words -> words[0], words -> words[1]));
        List<String> files = TestSources.matching(".*/src/test/.*(Test|IT)\\.java");

        assertThat(tests).containsOnlyKeys(allIds());
        for (Map.Entry<String, String> test : tests.entrySet()) {
            assertThat(expectations(test.getValue(), files))
                    .as(test.getValue())
                    .containsPattern("(\"|\\| |, |failure |cause |note )" + test.getKey() + "[\",\\]\\n]");
        }
    }

    /** The source of a test method with its annotations, but without what it expects to be absent; or the pinned verdicts. */
    private static String expectations(String test, List<String> files) throws IOException {
        String[] names = test.split("#", -1);
        String file = files.stream()
                .filter(path -> path.endsWith("/" + names[0] + ".java"))
                .findFirst()
                .orElseThrow(() -> new AssertionError("There is no class " + names[0]));
        String method = Stream.of(
                        Files.readString(TestSources.ROOT.resolve(file)).split("\n    }\n", -1))
                .filter(text -> text.contains(" void " + names[1] + "("))
                .findFirst()
                .orElseThrow(() -> new AssertionError("There is no method " + test));
        assertThat(method).as(test).containsPattern("@(Parameterized)?Test\\b").doesNotContain("@Disabled");
        return names[0].equals("PinnedVerdictsTest")
                ? Files.readString(Path.of("../trial/src/test/resources/rounds/verdicts.txt"))
                : method.replaceAll("doesNotContain\\([^)]*\\)|assertThat\\([^;]*isEmpty\\(\\)", "");
    }

    private static Set<String> allIds() {
        Set<String> ids = idsGivenTo("failure|cause|note|loss|excused|inconclusive|finding|JobFinding");
        ids.addAll(Accepted.IDS);
        ids.add("inconclusive");
        return ids;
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
