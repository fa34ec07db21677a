package io.nonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/** The command lines of the manual, of the help and of the examples parse. {@code docs/generated/commands.md} has those of the help. */
class ManualCommandsTest {
    /** The program where a command can begin, and its words up to a pipe, a redirection, a comment or the like. */
    private static final Pattern COMMAND_LINE = Pattern.compile("(?m)(?:^[ -]*|\\$\\(|[|&] |run: |exec )"
            + "(?:[\\w./]*/nonet|nonet|\"\\$nonet\") (?! )((?:'[^'\\n]*'|\"[^\"\\n]*\"|(?!  | #)[^|;&)<>\\n])+)");

    private static final Pattern WORD = Pattern.compile("(?:'[^']*'|\"[^\"]*\"|\\S)+");
    /** Words that only the script {@code nonet} accepts. */
    private static final List<String> SCRIPT_WORDS = List.of("verify", "--no-install");
    /** What stands for a value, such as {@code NODE}. */
    private static final Pattern PLACEHOLDER = Pattern.compile("'[^']*(\\b[A-Z]+\\b|…)[^']*'");

    private final CommandLine nonet = ReleasedCommandsTest.withoutEngine().parserOfAll();
    private final List<String> refused = new ArrayList<>();
    private int seen;

    @BeforeEach
    void askForNothing() {
        for (CommandLine command : nonet.getSubcommands().values()) {
            CommandSpec spec = command.getCommandSpec();
            spec.options().stream()
                    .filter(OptionSpec::interactive)
                    .toList()
                    .forEach(option -> spec.remove(option)
                            .addOption(OptionSpec.builder(option.names())
                                    .arity(option.arity())
                                    .type(String.class)
                                    .build()));
        }
    }

    @Test
    void everyCommandLineOfABlockParses() throws IOException {
        for (Manual.Code code : Manual.code()) {
            boolean isHelp =
                    code.page().endsWith("commands.md") && code.language().equals("text");
            if (isHelp || code.language().matches("sh|yaml|")) {
                parse(code.page(), code.text(), true);
            }
        }
        for (Path file : Manual.files("examples/ci", ".yml")) {
            parse(file, Files.readString(file), true);
        }

        assertThat(refused).isEmpty();
        assertThat(seen).isGreaterThan(300);
    }

    /** Such a line may leave out what is required, and have placeholders. */
    @Test
    void everyCommandLineInASentenceParses() throws IOException {
        for (Manual.Code code : Manual.code()) {
            if (code.language().equals(Manual.Code.INLINE)) {
                parse(code.page(), code.text(), false);
            }
        }

        assertThat(refused).isEmpty();
        assertThat(seen).isGreaterThan(200);
    }

    private void parse(Path page, String text, boolean isWhole) {
        for (Matcher line = COMMAND_LINE.matcher(text.replaceAll("\\\\\\n *", "")); line.find(); seen++) {
            List<String> words = WORD.matcher(line.group(1).replaceAll("\\$\\{\\w+:\\+([^}]*)}", "$1"))
                    .results()
                    .map(word -> word.group().replaceAll("['\"]", ""))
                    .toList();
            try {
                if (words.stream().noneMatch(SCRIPT_WORDS::contains)) {
                    nonet.parseArgs(words.toArray(String[]::new));
                }
            } catch (ParameterException e) {
                boolean isSketch = e instanceof MissingParameterException
                        || PLACEHOLDER.matcher(String.valueOf(e.getMessage())).find();
                if (isWhole || !isSketch) {
                    refused.add(page + ": nonet " + line.group(1) + ": " + e.getMessage());
                }
            }
        }
    }
}
