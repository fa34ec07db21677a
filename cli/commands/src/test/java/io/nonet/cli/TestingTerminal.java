package io.nonet.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nonet.cli.internal.command.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;

/** A terminal that records its output. */
public final class TestingTerminal {
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final ByteArrayOutputStream said = new ByteArrayOutputStream();
    private final Terminal terminal;

    public TestingTerminal(boolean live, boolean colours) {
        terminal =
                new Terminal(new PrintStream(printed, true, UTF_8), new PrintStream(said, true, UTF_8), live, colours);
    }

    public static TestingTerminal plain() {
        return new TestingTerminal(false, false);
    }

    public Terminal terminal() {
        return terminal;
    }

    /** What was printed on standard output. */
    public String printed() {
        return printed.toString(UTF_8);
    }

    /** What was printed on standard error. */
    public String said() {
        return said.toString(UTF_8);
    }
}
