package io.nonet.cli.export;

import io.nonet.cli.command.CliCommand;
import io.nonet.cli.command.HumanText;
import io.nonet.observe.VisibleText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A command line that {@code nonet} has accepted.
 *
 * @param own the words for Nonet
 * @param program what {@code exec} runs; else empty
 */
record CommandWords(List<String> own, List<String> program) {
    private static final Set<String> WITH_SUBCOMMANDS = Set.of("node", "snapshot", "rotate");

    /** Those of the operations. Faults are replayed from their values, so only their time is of interest. */
    private static final Set<String> OPTIONS_WITH_VALUES =
            Set.of("--for", "--agent", "--lifetime", "--keystore", "--consul", "--nomad");

    static CommandWords of(List<String> typed) {
        List<String> own = new ArrayList<>();
        int next = 0;
        boolean isExec = typed.get(0).equals("exec");
        int end = isExec ? typed.indexOf("--") : typed.size();
        while (next < typed.size() && (next <= end || own.size() < 2)) {
            String word = typed.get(next++);
            String[] option = word.split("=", 2);
            if (OPTIONS_WITH_VALUES.contains(option[0])) {
                own.addAll(List.of(option));
            } else if (!word.equals("--") && !word.equals(CliCommand.DEBUG)) {
                own.add(word);
            }
        }
        return new CommandWords(own, typed.subList(next, typed.size()));
    }

    /** Such as {@code kill} or {@code node add}. */
    String name() {
        return String.join(" ", own.subList(0, nameLength()));
    }

    private int nameLength() {
        return Math.min(own.size(), WITH_SUBCOMMANDS.contains(own.get(0)) ? 2 : 1);
    }

    boolean is(String... names) {
        return List.of(names).contains(name());
    }

    boolean has(String option) {
        return own.contains(option) || own.contains(option + "=true");
    }

    Optional<String> value(String option) {
        return own.contains(option) ? Optional.of(own.get(own.indexOf(option) + 1)) : Optional.empty();
    }

    List<String> operands() {
        return IntStream.range(nameLength(), own.size())
                .filter(i -> !own.get(i).startsWith("--") && !OPTIONS_WITH_VALUES.contains(own.get(i - 1)))
                .mapToObj(own::get)
                .toList();
    }

    CommandWords without(String option) {
        List<String> rest = new ArrayList<>(own);
        int index = rest.indexOf(option);
        if (index >= 0) {
            rest.subList(index, index + (OPTIONS_WITH_VALUES.contains(option) ? 2 : 1))
                    .clear();
        }
        return new CommandWords(rest, program);
    }

    CommandWords with(String option, String value) {
        return new CommandWords(
                Stream.concat(own.stream(), Stream.of(option, value)).toList(), program);
    }

    /** Replaces the last such word: paths come after the command and its nodes. */
    CommandWords replacing(String word, String other) {
        List<String> changed = new ArrayList<>(own);
        changed.set(own.lastIndexOf(word), other);
        return new CommandWords(changed, program);
    }

    /** Those of these nodes that it names. */
    Set<String> named(Set<String> nodes) {
        return Stream.concat(
                        own.stream().map(word -> Piece.ofOwn(word, nodes)),
                        program.stream().map(word -> Piece.ofProgram(word, nodes)))
                .flatMap(List::stream)
                .filter(piece -> piece.kind() == Piece.Kind.NODE)
                .map(Piece::text)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** On one line, and shortened, for people. */
    @Override
    public String toString() {
        String line = VisibleText.of(
                HumanText.commandLine(own) + (program.isEmpty() ? "" : " -- " + HumanText.commandLine(program)));
        return line.length() <= 120 ? line : line.substring(0, 117) + "...";
    }
}
