package io.nonet.cli;

import static io.nonet.cli.Manual.ROOT;
import static io.nonet.cli.Manual.pages;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.architecture.Checkout;
import io.nonet.chaos.internal.schedule.FaultKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The manual stays short, and the pages, headings, types and examples that it and the product name exist. */
class DocumentationTest {
    private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)\\)");
    /** A page of the manual, as a message or a comment names it. The folder {@code docs} of a URL does not match. */
    private static final Pattern NAMED_PAGE =
            Pattern.compile("(?<![\\w/-])(?:\\.\\./)*(docs/[\\w/-]+\\.md\\b(?:#[\\w-]+)?)");
    /** The files of the product, from the root of the project: main code, POMs, scripts and examples. */
    private static final Pattern PRODUCT = Pattern.compile(
            "([^/]+/){1,2}src/main/.*|([^/]+/){0,2}pom\\.xml|action\\.yml|nonet|scenarios/[^/]+|(images|integrations|dev/hosts|examples)/.*");

    private static final Pattern CLASS = Pattern.compile("(?m)^(?:\\w+ )*class (\\w+)");

    /** Generated pages and those for contributors do not count. Words are what {@code wc -w} counts. */
    @Test
    void theManualHasAtMost35000Words() throws IOException {
        Pattern word = Pattern.compile("\\S+");
        long words = 0;
        for (Path page : pages()) {
            if (page.equals(ROOT.resolve("README.md")) || ROOT.resolve("docs").equals(page.getParent())) {
                words += word.matcher(Files.readString(page)).results().count();
            }
        }

        assertThat(words).as("words in README.md and docs/*.md").isBetween(1L, 35_000L);
    }

    @Test
    void theGlossaryHasAtMost25Entries() throws IOException {
        assertThat(Files.readAllLines(ROOT.resolve("docs/glossary.md")))
                .filteredOn(line -> line.startsWith("- **"))
                .hasSizeBetween(1, 25);
    }

    @Test
    void pagesAndHeadingsThatTheProductNamesExist() throws IOException {
        List<Path> files = new ArrayList<>(Manual.files("", ""));
        files.removeIf(
                file -> !PRODUCT.matcher(ROOT.relativize(file).toString()).matches());
        files.addAll(Manual.files(".ci", ""));
        List<String> dead = new ArrayList<>();
        int seen = 0;
        for (Path file : files) {
            // This encoding also reads files that are not text.
            for (Matcher page = NAMED_PAGE.matcher(Files.readString(file, ISO_8859_1)); page.find(); seen++) {
                if (!leadsSomewhere(ROOT.resolve("README.md"), page.group(1))) {
                    dead.add(ROOT.relativize(file) + ": " + page.group(1));
                }
            }
        }

        assertThat(dead).isEmpty();
        assertThat(seen).isGreaterThan(30);
    }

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

    /** The example projects run them. Two projects may have a class of the same name. */
    @Test
    void wholeTestsAreThoseOfTheExamples() throws IOException {
        List<Path> examples = Manual.files("examples", ".java");
        int compared = 0;
        for (Manual.Code block : Manual.code()) {
            Matcher type = CLASS.matcher(block.text());
            if (!block.language().equals("java") || !block.text().startsWith("import ") || !type.find()) {
                continue;
            }
            List<String> sources = new ArrayList<>();
            for (Path example : examples) {
                if (example.endsWith(type.group(1) + ".java")) {
                    String source = Files.readString(example);
                    sources.add(source.substring(source.indexOf("import ")));
                }
            }
            if (!sources.isEmpty()) {
                assertThat(block.text())
                        .as("%s in %s", type.group(1), block.page())
                        .isIn(sources);
                compared++;
            }
        }

        assertThat(compared).as("whole tests of examples/ in the manual").isGreaterThanOrEqualTo(3);
    }

    @Test
    void everyKindOfRandomFaultIsDocumented() throws IOException {
        String page = Files.readString(ROOT.resolve("docs/faults.md"));

        assertThat(page.substring(page.indexOf("## Random faults")))
                .contains(FaultKind.all().stream()
                        .map(kind -> "`" + kind.label() + "`")
                        .toList());
    }

    @Test
    void typesInTheArchitectureDocumentExist() throws IOException {
        List<String> named = Pattern.compile("`((?:[A-Z][a-z]+){2,})(?:\\.\\w+)?`")
                .matcher(Files.readString(ROOT.resolve("docs/internals/architecture.md")))
                .results()
                .map(name -> name.group(1) + ".java")
                .distinct()
                .toList();

        assertThat(Manual.files("", ".java"))
                .map(file -> file.getFileName().toString())
                .containsAll(named);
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

    private static List<String> anchors(Path page) throws IOException {
        return Files.readAllLines(page).stream()
                .filter(line -> line.startsWith("#"))
                .map(line -> Markdown.anchor(line.replaceFirst("^#+ ", "")))
                .toList();
    }

    @Test
    void theBlockForGradleIsThatOfTheTestedExample() throws IOException {
        String build = Files.readString(Checkout.path("examples/gradle/build.gradle"));

        String block = build.substring(build.indexOf("tasks.withType"));

        assertThat(Files.readString(Checkout.path("docs/junit.md"))).contains(block);
        assertThat(Checkout.path("jobs/src/main/resources/io/nonet/scenarios/workload/nonet.gradle"))
                .hasContent(block);
    }
}
