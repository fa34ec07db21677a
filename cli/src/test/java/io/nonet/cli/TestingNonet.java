package io.nonet.cli;

import io.nonet.cli.internal.command.CliContext;

/** Runs {@code nonet} in this process, for tests of any package. */
public final class TestingNonet {
    private TestingNonet() {}

    /** Runs a command line, and returns its exit code. */
    public static int run(CliContext context, String... arguments) {
        return new Main(context, false).run(arguments);
    }
}
