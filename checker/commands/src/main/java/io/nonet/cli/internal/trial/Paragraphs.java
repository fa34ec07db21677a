package io.nonet.cli.internal.trial;

import io.nonet.cli.internal.command.Table;
import io.nonet.cli.internal.command.Terminal;
import io.nonet.support.internal.MessageText;
import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Wraps the texts of a result to the width of a table. */
final class Paragraphs {
    private Paragraphs() {}

    /** Indented by two spaces, and the lines that continue it by four. */
    static List<String> wrap(String text) {
        return wrap(text, 2);
    }

    static List<String> wrap(String text, int indent) {
        List<String> lines = Table.wrap(MessageText.oneLine(text), Terminal.textWidth() - indent - 2);
        return IntStream.range(0, lines.size())
                .mapToObj(i -> " ".repeat(i == 0 ? indent : indent + 2) + lines.get(i))
                .toList();
    }

    /** After an empty line; nothing without items. */
    static List<String> list(String heading, Collection<String> items) {
        return items.isEmpty()
                ? List.of()
                : Stream.concat(Stream.of("", heading), items.stream().flatMap(item -> wrap(item).stream()))
                        .toList();
    }
}
