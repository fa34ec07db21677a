package io.nonet.cli;

import static java.util.Objects.requireNonNull;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_OPTION_LIST;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Writes {@code docs/reference/commands.md} from picocli's model, in the order and under the headings of the help. */
final class CommandsPage {
    private static final Pattern COMMAND_IN_HELP = Pattern.compile(" {2}([a-z][a-z-]*)");
    private static final Pattern OPTION_IN_HELP = Pattern.compile("[ *]{2,6}(?:-\\w, )?(--?[\\w\\[\\]-]*\\w)");

    private final StringBuilder page = new StringBuilder("""
            # Commands and options

            <!-- ReferencePagesTest generates this page from the code. Change the commands' help, not this file. -->

            `nonet COMMAND --help` prints the same. Each command also takes `--debug`, which logs each step and prints stack traces.
            [Exit codes, variables and files](exit-codes.md) have a page of their own.
            """);

    private CommandsPage() {}

    static String of(CommandLine nonet) {
        CommandsPage writer = new CommandsPage();
        Map<String, List<String>> groups = groups(nonet, SECTION_KEY_COMMAND_LIST, COMMAND_IN_HELP);
        groups.values().forEach(names -> names.remove("help"));
        groups.forEach((heading, names) -> writer.index(heading, names, nonet));
        groups.values().stream().flatMap(List::stream).forEach(name -> writer.command(subcommand(nonet, name)));
        return writer.page.toString();
    }

    /** The names in a list of the help, by the heading above them. That is empty for a list without headings. */
    private static Map<String, List<String>> groups(CommandLine command, String section, Pattern entry) {
        Map<String, List<String>> groups = new LinkedHashMap<>();
        String heading = "";
        String list = requireNonNull(command.getHelpSectionMap().get(section))
                .render(new CommandLine.Help(command.getCommandSpec(), command.getColorScheme()));
        for (String line : list.lines().toList()) {
            Matcher name = entry.matcher(line);
            if (name.lookingAt()) {
                groups.computeIfAbsent(heading, any -> new ArrayList<>()).add(name.group(1));
            } else if (line.matches("\\S.*:")) {
                heading = line.substring(0, line.length() - 1);
            }
        }
        return groups;
    }

    private static CommandLine subcommand(CommandLine parent, String name) {
        return requireNonNull(parent.getSubcommands().get(name), name);
    }

    private void index(String heading, List<String> names, CommandLine nonet) {
        page.append("\n| ").append(heading).append(" | |\n|---|---|\n");
        for (String name : names) {
            UsageMessageSpec usage = subcommand(nonet, name).getCommandSpec().usageMessage();
            String summary = (usage.header().length > 0 ? usage.header() : usage.description())[0];
            page.append("| [`nonet %s`](#nonet-%s) | %s |\n".formatted(name, name, Markdown.cell(summary)));
        }
    }

    private void command(CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        UsageMessageSpec usage = spec.usageMessage();
        page.append("\n## ").append(spec.qualifiedName()).append('\n');
        Stream.of(usage.header(), usage.description())
                .filter(lines -> lines.length > 0)
                .forEach(lines -> page.append(Markdown.paragraphs(formatted(lines))));
        table(
                "argument",
                spec.positionalParameters().stream()
                        .filter(parameter -> !parameter.hidden())
                        .map(parameter ->
                                row(parameter.paramLabel() + (parameter.isMultiValue() ? "…" : ""), parameter))
                        .toList());
        options(command);
        if (usage.footer().length > 0) {
            page.append("\n```text\n")
                    .append((formatted(usage.footerHeading()) + formatted(usage.footer()))
                            .strip()
                            .replace("./nonet ", "nonet "))
                    .append("\n```\n");
        }
        command.getSubcommands().values().stream()
                .distinct()
                .filter(own -> !own.getCommandSpec().usageMessage().hidden())
                .forEach(this::command);
    }

    private void options(CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        List<OptionSpec> left = new ArrayList<>(spec.options());
        left.removeIf(option ->
                option.hidden() || option.usageHelp() || option.longestName().equals("--debug"));
        groups(command, SECTION_KEY_OPTION_LIST, OPTION_IN_HELP).forEach((heading, names) -> {
            List<OptionSpec> options =
                    names.stream().map(spec::findOption).filter(left::contains).toList();
            left.removeAll(options);
            table(heading.isEmpty() ? "option" : heading, rows(options));
        });
        table("option", rows(left));
    }

    private static List<String> rows(List<OptionSpec> options) {
        return options.stream()
                .map(option -> row(String.join(", ", option.names()) + value(option), option))
                .toList();
    }

    private static String value(OptionSpec option) {
        if (option.arity().max() == 0) {
            return "";
        }
        return option.arity().min() == 0 ? "[=" + option.paramLabel() + "]" : " " + option.paramLabel();
    }

    private static String row(String label, ArgSpec argument) {
        return "| `%s` | %s |\n"
                .formatted(label.replace("|", "\\|"), Markdown.cell(String.join(" ", argument.description())));
    }

    private void table(String heading, List<String> rows) {
        if (!rows.isEmpty()) {
            page.append("\n| ").append(heading).append(" | |\n|---|---|\n").append(String.join("", rows));
        }
    }

    /** Picocli takes these texts as format strings. */
    private static String formatted(String... lines) {
        return String.join("\n", lines).replace("%n", "\n").replace("%%", "%");
    }
}
