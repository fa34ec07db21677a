package io.nonet.export.internal;

import io.nonet.cli.internal.command.SecretMask;
import io.nonet.observe.Observation;
import io.nonet.observe.Observation.CommandOutput;
import io.nonet.observe.internal.RecordedCommand;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes how a recorded command failed, without the details that differ from one cluster to the next. A replay expects the same failure.
 *
 * @param phrases what it printed last, or its error had, in this order
 * @param printedErrors whether it wrote anything to standard error
 * @param printed whether it wrote anything at all
 */
record Failure(List<String> phrases, boolean printedErrors, boolean printed) {
    private static final int LAST_LINES = 3;

    /**
     * Secrets; the path of a call through the servers; paths of files; padding; and all words with a digit, which are IDs, addresses, ports,
     * times and indexes. A status of HTTP stays.
     */
    private static final String VARYING = SecretMask.MARK.pattern()
            + "|\\[redacted]|…|rpc error[a-z ]*: |[()\\p{Cntrl}]|\\s{2,}|\\b[a-f]{8}\\b|(?<!\\S)\\.?/\\S+"
            + "|(?<![\\w.:/-])(?!(?<=: |[=(])[45]\\d\\d(?![\\w.:]))[\\w.:/+-]*\\d[\\w.:/+µ-]*";

    /** Empty if it did not fail, or if the record lacks the words, as that of a command with a terminal does. */
    static Optional<Failure> of(RecordedCommand command, Topology topology) {
        if (command.outputs().isEmpty() && error(command).isEmpty()) {
            return Optional.empty();
        }
        Pattern varying = Pattern.compile(Stream.of(
                                command.files().keySet().stream(),
                                topology.nodes().stream().map(NodeSpec::name))
                        .flatMap(words -> words)
                        .map(word -> "(?<![\\w-])" + Pattern.quote(word) + "(?![\\w-])|")
                        .collect(Collectors.joining())
                + "(?<=[cC]luster |--name )" + Pattern.quote(topology.name()) + "\\b|" + VARYING);
        Optional<CommandOutput> worst =
                command.outputs().stream().reduce((first, next) -> next.exitCode() >= first.exitCode() ? next : first);
        if (worst.isPresent()) {
            List<String> errors = worst.get().errors();
            List<String> lines = errors.isEmpty() ? last(worst.get().output(), 1) : last(errors, LAST_LINES);
            return Optional.of(new Failure(
                    phrases(lines, varying),
                    command.outputs().stream()
                            .anyMatch(output -> !output.errors().isEmpty()),
                    command.outputs().stream()
                            .anyMatch(output -> !output.errors().isEmpty()
                                    || !output.output().isEmpty())));
        }
        // The lines after the first list what was seen last, or give advice.
        return error(command)
                .map(error -> new Failure(phrases(error.lines().limit(1).toList(), varying), true, true));
    }

    /** The message of the exception with which a command has ended. */
    static Optional<String> error(RecordedCommand command) {
        return command.observations().values(Observation.Step.class).stream()
                .filter(step ->
                        step.description().equals("nonet " + command.words().get(0)))
                .flatMap(step -> step.error().stream())
                .findFirst();
    }

    private static List<String> last(List<String> lines, int count) {
        return lines.subList(Math.max(0, lines.size() - count), lines.size());
    }

    private static List<String> phrases(List<String> lines, Pattern varying) {
        return lines.stream()
                .flatMap(varying::splitAsStream)
                .map(phrase -> phrase.replaceAll("^[\\s\"',.:;]+|[\\s\"',.:;]+$", ""))
                .filter(phrase -> phrase.matches("(?s).*\\p{L}{3}.*"))
                .toList();
    }
}
