package io.nonet.cli;

import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.Terminal;
import io.nonet.export.internal.ParserSource;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import picocli.CommandLine;

/** Gives the command-line parsers of {@link Main} to the code that records commands and exports them. */
final class CommandParsers {
    private CommandParsers() {}

    /** Its commands are only parsed, so they have no terminal and no engine. */
    public static final class Service implements ParserSource {
        @Override
        public CommandLine of(String name) {
            CliContext none = new CliContext(
                    Terminal.silent(), Clock.systemUTC(), Path.of("").toAbsolutePath(), Map.of(), () -> {
                        throw new IllegalStateException("Parsing needs no engine");
                    });
            return new Main(none, false).parserOf(name);
        }
    }
}
