package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.test.TestingScenarios;
import io.nonet.cluster.EnvironmentUnusableException;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;

/** Scripts that were written for the last release of {@code nonet} must still work; see {@link ReleasedLines}. */
class ReleasedCommandsTest {
    private static final Pattern WORD = Pattern.compile("'([^']*)'|(\\S+)");
    /** No command accepts more arguments, unless it accepts any number. */
    private static final int MOST_ARGUMENTS = 4;

    private final Main program = withoutEngine();

    /** The program on a computer where Docker does not answer. */
    static Main withoutEngine() {
        return new Main(
                new CliContext(
                        TestingTerminal.plain().terminal(),
                        Clock.systemUTC(),
                        Path.of("").toAbsolutePath(),
                        Map.of(),
                        () -> {
                            throw new EnvironmentUnusableException("No engine.", "Start one.");
                        }),
                false);
    }

    @Test
    void everyReleasedCommandOptionScenarioAndExitCodeStillExists() throws Exception {
        List<String> lines = new ArrayList<>();
        addCommand("nonet", program.parserOfAll(), lines);
        TestingScenarios.summaries().keySet().forEach(name -> lines.add("scenario: " + name));
        for (Field code : ExitCode.class.getDeclaredFields()) {
            lines.add("exit code: " + code.getInt(null));
        }
        ReleasedLines.requireKept("commands.txt", lines);
    }

    private static void addCommand(String name, CommandLine command, List<String> lines) {
        for (OptionSpec option : command.getCommandSpec().options()) {
            // In a group another option can be given instead of a required one.
            String limit = option.required() && option.group() == null ? " [required]" : "";
            for (String one : option.names()) {
                if (option.arity().min() == 0) {
                    lines.add(name + ": " + one + limit);
                }
                if (option.arity().max() > 0) {
                    lines.add(name + ": " + one + " VALUE" + limit);
                }
            }
        }
        int least = 0;
        int most = 0;
        for (PositionalParamSpec parameter : command.getCommandSpec().positionalParameters()) {
            least += parameter.arity().min();
            most += Math.min(parameter.arity().max(), MOST_ARGUMENTS);
        }
        for (int count = least; count <= Math.min(most, MOST_ARGUMENTS); count++) {
            lines.add(name + ": arguments: " + count);
        }
        command.getSubcommands().forEach((word, subcommand) -> {
            if (!subcommand.getCommandSpec().usageMessage().hidden()) {
                addCommand(name + " " + word, subcommand, lines);
            }
        });
    }

    @Test
    void documentedCommandLinesAreStillAccepted() throws IOException {
        List<String> refused = new ArrayList<>();
        CommandLine parser = program.parserOfAll();
        for (String line : ReleasedLines.read("command-lines.txt")) {
            String[] words = WORD.matcher(line)
                    .results()
                    .skip(1)
                    .map(word -> word.group(1) == null ? word.group(2) : word.group(1))
                    .toArray(String[]::new);
            try {
                parser.parseArgs(words);
            } catch (ParameterException e) {
                refused.add(line + ": " + e.getMessage());
            }
        }
        assertThat(refused).as("command lines that the last release took").isEmpty();
    }
}
