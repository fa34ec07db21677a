package io.nonet.cli.internal.command;

import static java.util.Objects.requireNonNull;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * Lists commands or options under headings. Picocli's own groups are only for options, and follow the classes that declare them. What no
 * group names comes last, under {@code Others}.
 */
public final class HelpGroups {
    /** A longer option has a line of its own. */
    private static final int WIDEST_NAME = 22;

    private final Map<String, List<String>> groups = new LinkedHashMap<>();
    private boolean hasOthers = true;

    /** Adds a heading for these names, which are separated by spaces. */
    public HelpGroups add(String heading, String names) {
        groups.put(heading, List.of(names.split(" ", -1)));
        return this;
    }

    /** Lists only what a group names. */
    public HelpGroups withoutOthers() {
        hasOthers = false;
        return this;
    }

    private record Entry(String label, String description) {}

    public void arrangeCommands(CommandLine line) {
        line.getCommandSpec().usageMessage().commandListHeading("");
        line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, help -> {
            Map<String, Entry> entries = new LinkedHashMap<>();
            help.subcommands().forEach((name, own) -> {
                UsageMessageSpec usage = own.commandSpec().usageMessage();
                entries.put(
                        name, new Entry(name, (usage.header().length > 0 ? usage.header() : usage.description())[0]));
            });
            return render(entries);
        });
    }

    public void arrangeOptions(CommandLine line) {
        line.getCommandSpec().usageMessage().abbreviateSynopsis(true);
        line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, help -> {
            Map<String, Entry> entries = new LinkedHashMap<>();
            help.commandSpec().options().stream()
                    .filter(option -> !option.hidden())
                    .forEach(option -> {
                        String value = option.arity().max() == 0
                                ? ""
                                : option.arity().min() == 0
                                        ? "[=" + option.paramLabel() + "]"
                                        : "=" + option.paramLabel();
                        entries.put(
                                option.longestName(),
                                new Entry(
                                        String.join(", ", option.names()) + value,
                                        String.join(" ", option.description())));
                    });
            return render(entries);
        });
    }

    private String render(Map<String, Entry> entries) {
        int width = Math.min(
                WIDEST_NAME,
                entries.values().stream()
                        .mapToInt(entry -> entry.label().length())
                        .max()
                        .orElse(0));
        StringBuilder text = new StringBuilder();
        groups.forEach((heading, names) -> text.append(section(
                heading,
                names.stream()
                        .map(name -> requireNonNull(entries.remove(name), name))
                        .toList(),
                width)));
        return text + (entries.isEmpty() || !hasOthers ? "" : section("Others", entries.values(), width));
    }

    private static String section(String heading, Collection<Entry> entries, int width) {
        String indent = " ".repeat(width + 4);
        StringBuilder text = new StringBuilder("\n" + heading + ":\n");
        for (Entry entry : entries) {
            String label = "  " + entry.label();
            text.append(label)
                    .append(entry.label().length() > width ? "\n" + indent : indent.substring(label.length()))
                    .append(String.join(
                            "\n" + indent, Table.wrap(entry.description(), Terminal.textWidth() - indent.length())))
                    .append('\n');
        }
        return text.toString();
    }
}
