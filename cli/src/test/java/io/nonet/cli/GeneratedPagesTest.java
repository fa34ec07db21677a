package io.nonet.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.cli.internal.command.CliContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * The files in {@code docs/generated} are those that the code gives. After a change, run this test, and then
 * {@code cp cli/target/generated/* docs/generated/}.
 *
 * <p>In the texts from which the pages are made, a link to a page is its path from {@code docs/}.
 */
class GeneratedPagesTest {
    private static final Pattern LINK_TO_PAGE = Pattern.compile("(?<=]\\()[\\w/.-]+\\.(md|json)(?=[#)])");

    @Test
    void listsEveryCommandAndOption() throws IOException {
        assertPageIsCurrent("commands.md", commands().text());
    }

    @Test
    void listsEveryKeyOfTheSchema() throws IOException {
        assertPageIsCurrent("keys.md", KeysPage.of(new ObjectMapper().readTree(schema()), commands()));
    }

    @Test
    void hasTheSchema() throws IOException {
        assertIsCurrent("nonet.schema.json", schema());
    }

    @Test
    void listsEveryFinding() throws IOException {
        assertPageIsCurrent("findings.md", FindingsPage.text());
    }

    @Test
    void listsEveryDifferenceFromAStockInstall() throws IOException {
        assertPageIsCurrent("differences.md", DifferencesPage.text());
    }

    @Test
    void listsEveryDifferenceBetweenVersions() throws IOException {
        assertPageIsCurrent("version-differences.md", VersionsPage.text());
    }

    @Test
    void listsEveryScenario() throws IOException {
        assertPageIsCurrent("scenarios.md", ScenariosPage.text());
    }

    private static CommandsPage commands() {
        return new CommandsPage(ReleasedCommandsTest.withoutEngine().parserOfAll());
    }

    private static String schema() {
        TestingTerminal terminal = TestingTerminal.plain();
        CliContext context = new CliContext(
                terminal.terminal(), Clock.systemUTC(), Path.of("").toAbsolutePath(), Map.of(), () -> {
                    throw new AssertionError("The schema needs no engine.");
                });
        assertThat(new Main(context, false).run("init", "--schema")).isZero();
        return terminal.printed();
    }

    private static void assertPageIsCurrent(String name, String text) throws IOException {
        assertIsCurrent(name, LINK_TO_PAGE.matcher(text).replaceAll(link -> fromGenerated(link.group())));
    }

    private static String fromGenerated(String pathFromDocs) {
        return Path.of("generated").relativize(Path.of(pathFromDocs)).toString();
    }

    private static void assertIsCurrent(String name, String text) throws IOException {
        Path made = Files.createDirectories(Path.of("target", "generated")).resolve(name);
        Files.writeString(made, text);

        assertThat(Manual.ROOT.resolve("docs/generated").resolve(name))
                .as("the file is outdated; run: cp cli/target/generated/* docs/generated/")
                .hasSameTextualContentAs(made, UTF_8);
    }
}
