package io.nonet.cli;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_OPTION_LIST;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * Writes {@code docs/generated/commands.md} from picocli's model, in the order and under the headings of the help. Options that several
 * commands share stand once, at the end.
 */
final class CommandsPage {
    private static final Pattern COMMAND_IN_HELP = Pattern.compile(" {2}([a-z][a-z-]*)");
    private static final Pattern OPTION_IN_HELP = Pattern.compile("[ *]{2,6}(?:-\\w, )?(--?[\\w\\[\\]-]*\\w)");

    private static final String HEAD = """
            # Commands and options

            <!-- GeneratedPagesTest generates this page from the code. Change the commands' help, not this file. -->

            `nonet COMMAND --help` prints the same. [Options that several commands share](#shared-options) are at the end of this page. Each command also
            takes `--debug`, which logs each step and prints stack traces. See also the [exit codes](verdicts.md), and Nonet's [variables and files](limits.md).
            """;

    /**
     * The headings of the shared options, each with one of its options. The others are those that the same commands have, with equal
     * descriptions. An option that no heading gets stays with each of its commands.
     */
    private static final List<Map.Entry<String, String>> SHARED = List.of(
            Map.entry("Topology file and versions", "--config"),
            Map.entry("Nodes and settings", "--layout"),
            Map.entry("Provider", "--on"),
            Map.entry("Droplets", "--region"),
            Map.entry("What jobs need", "--var"),
            Map.entry("Requests and results", "--request"),
            Map.entry("Cluster name", "--name"),
            Map.entry("Duration of a fault", "--for"),
            Map.entry("Repairs", "--no-repair"),
            Map.entry("Safety checks", "--force"));

    /** An option as the page shows it. Those of two commands are equal if they read the same. */
    private record Option(String name, String row) {
        static Option of(OptionSpec option) {
            return new Option(
                    option.longestName(), CommandsPage.row(String.join(", ", option.names()) + value(option), option));
        }
    }

    /** Options that each of these commands takes. */
    private record SharedOptions(String heading, List<String> commands, List<Option> options) {
        /** Names the option itself if there is only one. */
        String link() {
            String text = options.size() == 1 ? "`" + options.get(0).name() + "`" : heading.toLowerCase(Locale.ROOT);
            return "[%s](#%s)".formatted(text, Markdown.anchor(heading));
        }
    }

    private final StringBuilder page = new StringBuilder(HEAD);
    private final List<SharedOptions> shared;

    CommandsPage(CommandLine nonet) {
        Map<String, List<String>> groups = groups(nonet, SECTION_KEY_COMMAND_LIST, COMMAND_IN_HELP);
        groups.values().forEach(names -> names.remove("help"));
        List<CommandLine> commands = groups.values().stream()
                .flatMap(List::stream)
                .flatMap(name -> withSubcommands(subcommand(nonet, name)))
                .toList();
        shared = findShared(commands);

        groups.forEach((heading, names) -> index(heading, names, nonet));
        commands.forEach(this::command);
        page.append("\n## Shared options\n");
        shared.forEach(this::section);
    }

    String text() {
        return page.toString();
    }

    /** The anchor of the section that explains an option of a command, such as {@code nonet try}. */
    String anchor(String command, String option) {
        return Markdown.anchor(sharedBy(command).stream()
                .filter(group -> group.options().stream().map(Option::name).anyMatch(option::equals))
                .map(SharedOptions::heading)
                .findFirst()
                .orElse(command));
    }

    private static Stream<CommandLine> withSubcommands(CommandLine command) {
        return Stream.concat(
                Stream.of(command),
                command.getSubcommands().values().stream()
                        .distinct()
                        .filter(own -> !own.getCommandSpec().usageMessage().hidden())
                        .flatMap(CommandsPage::withSubcommands));
    }

    private static List<SharedOptions> findShared(List<CommandLine> commands) {
        Map<Option, List<String>> takenBy = new LinkedHashMap<>();
        for (CommandLine command : commands) {
            options(command).values().stream()
                    .flatMap(List::stream)
                    .forEach(option -> takenBy.computeIfAbsent(option, any -> new ArrayList<>())
                            .add(command.getCommandSpec().qualifiedName()));
        }
        List<SharedOptions> shared = new ArrayList<>();
        for (Map.Entry<String, String> heading : SHARED) {
            List<String> sharing = takenBy.entrySet().stream()
                    .filter(option -> option.getKey().name().equals(heading.getValue()))
                    .map(Map.Entry::getValue)
                    .max(Comparator.comparing(List::size))
                    .orElseThrow(() -> new IllegalStateException("no command has the option " + heading.getValue()));
            List<Option> options = takenBy.keySet().stream()
                    .filter(option -> sharing.equals(takenBy.get(option)))
                    .toList();
            shared.add(new SharedOptions(heading.getKey(), sharing, options));
        }
        return shared;
    }

    private List<SharedOptions> sharedBy(String command) {
        return shared.stream()
                .filter(group -> group.commands().contains(command))
                .toList();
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
        List<SharedOptions> groups = sharedBy(spec.qualifiedName());
        options(command).forEach((heading, options) -> {
            groups.forEach(group -> options.removeAll(group.options()));
            table(heading, rows(options));
        });
        if (!groups.isEmpty()) {
            page.append(groups.stream().map(SharedOptions::link).collect(joining(", ", "\nShared options: ", ".\n")));
        }
        if (usage.footer().length > 0) {
            page.append("\n```text\n")
                    .append((formatted(usage.footerHeading()) + formatted(usage.footer()))
                            .strip()
                            .replace("./nonet ", "nonet "))
                    .append("\n```\n");
        }
    }

    private void section(SharedOptions group) {
        page.append("\n### ").append(group.heading()).append('\n');
        page.append(group.commands().stream()
                .map(command -> command.replaceFirst("nonet ", ""))
                .collect(joining("`, `", "\nCommands: `", "`.\n")));
        table("option", rows(group.options()));
    }

    /** The options of a command, by their heading in its help. */
    private static Map<String, List<Option>> options(CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        Map<OptionSpec, String> headings = new LinkedHashMap<>();
        groups(command, SECTION_KEY_OPTION_LIST, OPTION_IN_HELP)
                .forEach((heading, names) -> names.stream()
                        .map(spec::findOption)
                        .filter(Objects::nonNull)
                        .forEach(option -> headings.putIfAbsent(option, heading.isEmpty() ? "option" : heading)));
        spec.options().forEach(option -> headings.putIfAbsent(option, "option"));

        Map<String, List<Option>> options = new LinkedHashMap<>();
        headings.forEach((option, heading) -> {
            if (!option.hidden() && !option.usageHelp() && !option.longestName().equals("--debug")) {
                options.computeIfAbsent(heading, any -> new ArrayList<>()).add(Option.of(option));
            }
        });
        return options;
    }

    private static List<String> rows(List<Option> options) {
        return options.stream().map(Option::row).toList();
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
