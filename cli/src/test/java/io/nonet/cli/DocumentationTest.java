package io.nonet.cli;

import static io.nonet.cli.Manual.ROOT;
import static io.nonet.cli.Manual.pages;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.chaos.Fault;
import io.nonet.cli.internal.test.TestingScenarios;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Scenarios, types and pages that README and docs name must exist. */
class DocumentationTest {
    private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)\\)");

    @Test
    void linksLeadToExistingPagesAndHeadings() throws IOException {
        List<String> dead = new ArrayList<>();
        for (Path page : pages()) {
            for (Matcher link = LINK.matcher(withoutCode(Files.readString(page))); link.find(); ) {
                if (!link.group(1).contains("://") && !leadsSomewhere(page, link.group(1))) {
                    dead.add(ROOT.relativize(page) + ": " + link.group(1));
                }
            }
        }
        assertThat(dead).isEmpty();
    }

    @Test
    void indexLinksToEveryPage() throws IOException {
        Path index = ROOT.resolve("docs/README.md");

        assertThat(LINK.matcher(Files.readString(index)).results().map(link -> index.resolveSibling(link.group(1))))
                .containsAll(pages().stream()
                        .filter(page -> page.startsWith(ROOT.resolve("docs")) && !page.equals(index))
                        .toList());
    }

    /** The example project runs them. */
    @ParameterizedTest
    @CsvSource({
        "README.md, own-job-test, shop/LeaderTest",
        "docs/reference/junit.md, own-job-test, shop/ElectionTest",
        "docs/library.md, own-job-test, shop/ShopTest",
        "docs/library.md, own-job-test, shop/DatabaseTest",
        "docs/reference/library.md, spring-service, orders/HeartbeatTest",
        "docs/reference/library.md, spring-service, orders/OrdersIT"
    })
    void wholeTestsAreThoseOfTheExampleProject(String page, String project, String test) throws IOException {
        String source =
                Files.readString(ROOT.resolve("examples/" + project + "/src/test/java/com/example/" + test + ".java"));
        assertThat(Files.readString(ROOT.resolve(page))).contains(source.substring(source.indexOf("import ")));
    }

    @Test
    void everyScenarioIsDocumented() throws IOException {
        List<String> missing = new ArrayList<>();
        List<String> scenarios = Files.readAllLines(ROOT.resolve("docs/reference/scenarios.md"));
        assertThat(TestingScenarios.summaries()).isNotEmpty();
        TestingScenarios.summaries().forEach((name, summary) -> {
            String row = "| `" + name + "` | " + summary + " |";
            if (scenarios.stream().noneMatch(line -> line.contains(row))) {
                missing.add("docs/reference/scenarios.md: " + row);
            }
        });
        assertThat(missing).as("text that the documents lack").isEmpty();
    }

    @Test
    void everyKindOfRandomFaultIsDocumented() throws IOException {
        String page = Files.readString(ROOT.resolve("docs/reference/faults.md"));

        assertThat(page.substring(page.indexOf("## Random faults")))
                .contains(Fault.Kind.supported().stream()
                        .map(kind -> "`" + kind.label() + "`")
                        .toList());
    }

    @Test
    void typesInTheArchitectureDocumentExist() throws IOException {
        List<String> named = Pattern.compile("`((?:[A-Z][a-z]+){2,})(?:\\.\\w+)?`")
                .matcher(Files.readString(ROOT.resolve("docs/architecture.md")))
                .results()
                .map(name -> name.group(1) + ".java")
                .distinct()
                .toList();
        try (Stream<Path> files =
                Files.find(ROOT, 20, (file, attributes) -> file.toString().endsWith(".java"))) {
            assertThat(files.map(file -> file.getFileName().toString())).containsAll(named);
        }
        assertThat(named).hasSizeGreaterThan(30);
    }

    private static String withoutCode(String markdown) {
        return markdown.replaceAll("(?ms)^```.*?^```", "").replaceAll("`[^`\\n]*`", "");
    }

    private static boolean leadsSomewhere(Path page, String link) throws IOException {
        String[] parts = link.split("#", 2);
        Path target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
        return Files.exists(target) && (parts.length == 1 || anchors(target).contains(parts[1]));
    }

    /** The anchors that GitHub generates for headings. */
    private static List<String> anchors(Path page) throws IOException {
        return Files.readAllLines(page).stream()
                .filter(line -> line.startsWith("#"))
                .map(line -> line.replaceFirst("^#+ ", "")
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\p{L}\\p{N} _-]", "")
                        .replace(' ', '-'))
                .toList();
    }

    @Test
    void theBlockForGradleIsThatOfTheTestedExample() throws IOException {
        String build = Files.readString(Path.of("../examples/gradle/build.gradle"));

        String block = build.substring(build.indexOf("tasks.withType"));

        assertThat(Files.readString(Path.of("../docs/library.md"))).contains(block);
        assertThat(Path.of("../jobs/src/main/resources/io/nonet/scenarios/workload/nonet.gradle"))
                .hasContent(block);
    }
}
