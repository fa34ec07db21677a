package io.nonet.cli.internal.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cli.TestingTerminal;
import java.time.Duration;
import java.util.List;
import java.util.Timer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TerminalTest {
    private static final String TITLE = "\u001b]0;x\u0007 \u202eb\n\tc";

    private final TestingTerminal terminal = TestingTerminal.plain();

    @Test
    void escapesControlCharacters() {
        terminal.terminal().print(TITLE);
        terminal.terminal().say(TITLE);
        assertThat(terminal.printed())
                .isEqualTo("\\u001b]0;x\\u0007 \\u202eb\n\tc\n")
                .isEqualTo(terminal.said());
    }

    @Test
    void printsRawTextUnchanged() {
        terminal.terminal().printRaw(TITLE);
        assertThat(terminal.printed()).isEqualTo(TITLE + "\n");
    }

    @Test
    void repeatsAMessage() {
        Timer message = terminal.terminal().sayEvery(Duration.ofMillis(20), "still at it");
        Awaitility.await("said twice").until(() -> terminal.said().lines().count() >= 2);
        message.cancel();
        assertThat(terminal.said().lines()).containsOnly("still at it");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "::error::x",
                "a\n \t::stop-commands::x",
                "a\r::error file=a::x",
                "\u00a0::add-mask::x",
                "a ##[error]x"
            })
    void noTextIsACommandOfGithubsRunner(String text) {
        TestingTerminal streams = TestingTerminal.plain();

        streams.terminal().print(text);

        assertThat(streams.printed()).doesNotContainPattern("(?m)^\\h*::|##\\[").contains("x");
    }

    @Test
    void believesTheStartScriptWhereThereIsNoProc() {
        List<String> properties = List.of("nonet.terminal", "nonet.terminal.input");
        properties.forEach(name -> System.setProperty(name, "true"));
        try {
            assertThat(Terminal.isInteractive()).isTrue();
        } finally {
            properties.forEach(System::clearProperty);
        }
    }
}
