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
import org.junit.jupiter.api.Test;

/** The pages in {@code docs/reference} are those that the code gives. After a change, copy them from {@code cli/target/reference}. */
class ReferencePagesTest {
    @Test
    void listsEveryCommandAndOption() throws IOException {
        assertIsCurrent(
                "commands.md",
                CommandsPage.of(ReleasedCommandsTest.withoutEngine().parserOfAll()));
    }

    @Test
    void listsEveryKeyOfTheSchema() throws IOException {
        TestingTerminal terminal = TestingTerminal.plain();
        CliContext context = new CliContext(
                terminal.terminal(), Clock.systemUTC(), Path.of("").toAbsolutePath(), Map.of(), () -> {
                    throw new AssertionError("The schema needs no engine.");
                });
        assertThat(new Main(context, false).run("init", "--schema")).isZero();

        assertIsCurrent("keys.md", KeysPage.of(new ObjectMapper().readTree(terminal.printed())));
    }

    private static void assertIsCurrent(String name, String text) throws IOException {
        Path made = Files.createDirectories(Path.of("target", "reference")).resolve(name);
        Files.writeString(made, text);

        assertThat(Path.of("..", "docs", "reference", name))
                .as("the page is outdated; run: cp cli/target/reference/%s docs/reference/", name)
                .hasSameTextualContentAs(made, UTF_8);
    }
}
