package io.nonet.histories.internal.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.histories.internal.history.HistoryLines.Line;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import us.bpsm.edn.EdnException;
import us.bpsm.edn.Keyword;
import us.bpsm.edn.TaggedValue;
import us.bpsm.edn.parser.Parseable;
import us.bpsm.edn.parser.Parser;
import us.bpsm.edn.parser.Parsers;

/**
 * Converts Jepsen's {@code history.edn} to lines of JSON with the same events; see {@code docs/consistency.md}.
 *
 * <p>Such a file has a map for each event, either one after the other or in one vector. Keywords become strings; sets and lists
 * become arrays. The parser gets the text line by line from this object.
 */
final class EdnHistory implements Parseable {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    /** A map whose first key is a keyword; it may have a tag, and be in a vector. */
    private static final Pattern BEGINNING =
            Pattern.compile("[\\s,]*+\\[?+[\\s,]*+(?:#[\\w./-]++)?+[\\s,]*+\\{[\\s,]*+:.*");
    /** The fields of an event that matter; others, such as Jepsen's {@code :index} and {@code :error}, are dropped. */
    private static final List<String> FIELDS = List.of("process", "type", "f", "key", "value", "time");

    private final HistoryLines lines;
    private final HistoryBuilder builder;
    private Line line = new Line(1, "", true);
    /** The text of that line, with its line feed. */
    private String text = "";

    private int next;
    /** Whether the parser has reached the end of the file. */
    private boolean ranOut;

    EdnHistory(HistoryLines lines, HistoryBuilder builder) {
        this.lines = lines;
        this.builder = builder;
    }

    /** Whether a file has this format, judging by its beginning. */
    static boolean isEdn(HistoryLines lines) {
        StringBuilder beginning = new StringBuilder();
        for (int seen = 0; seen < 2 && lines.hasNext(); ) {
            String line = lines.next().text();
            if (!line.isBlank()) {
                beginning.append(line).append(' ');
                seen++;
            }
        }
        return BEGINNING.matcher(beginning).matches();
    }

    /**
     * Passes on each event of a client as a line of JSON; events of the nemesis are dropped.
     *
     * @throws HistoryException if the file is not valid EDN, or has other values than maps
     */
    void forEachEvent(Consumer<Line> events) {
        Parser parser = Parsers.newParser(Parsers.defaultConfiguration());
        boolean vector = skip("[");
        while (vector ? !skip("]") : skipSpace()) {
            int number = line.number();
            try {
                boolean discarded = skip("#_");
                Object value = parser.nextValue(this);
                if (Parser.END_OF_INPUT.equals(value)) {
                    throw new EdnException("the vector does not end");
                }
                if (discarded) {
                    continue;
                }
                if (!(json(value) instanceof ObjectNode event)) {
                    throw builder.wrong(number, "expected a map of EDN, found " + value);
                }
                if (event.path("process").isIntegralNumber()) {
                    events.accept(new Line(number, event.retain(FIELDS).toString(), true));
                }
            } catch (EdnException | NumberFormatException e) {
                if (!ranOut || line.ended()) {
                    throw builder.wrong(number, "expected a map of EDN, but " + e.getMessage());
                }
                // The reader of JSON recognises an unfinished object as cut off.
                events.accept(new Line(number, "{", false));
                return;
            } catch (StackOverflowError e) {
                throw builder.wrong(number, "expected a map of EDN, found one that is too deep");
            }
        }
        if (skipSpace()) {
            throw builder.wrong(line.number(), "expected nothing after the end of the vector");
        }
    }

    /**
     * Splits values of the form {@code [key value]}, which Jepsen's tests with many keys have ({@code jepsen.independent}). They
     * are recognised by requests without a value, such as reads, which have {@code [key nil]}.
     */
    static void separateKeys(List<HistoryEvent> events) {
        List<JsonNode> requested = events.stream()
                .filter(HistoryEvent::isRequest)
                .map(HistoryEvent::value)
                .toList();
        if (requested.stream().allMatch(Model::isPair)
                && events.stream()
                        // The value of a cas is a pair in any case, and [1 nil] deletes.
                        .filter(event -> event.isRequest() && !event.function().equals("cas"))
                        .anyMatch(event -> event.value().path(1).isNull())) {
            events.replaceAll(event -> Model.isPair(event.value())
                    ? event.with(event.value().path(0), event.value().path(1))
                    : event);
        }
    }

    private static JsonNode json(@Nullable Object value) {
        if (value == null) {
            return JSON.nullNode();
        }
        if (value instanceof TaggedValue tagged) {
            return json(tagged.getValue());
        }
        if (value instanceof Map<?, ?> map) {
            ObjectNode object = JSON.objectNode();
            map.forEach((key, of) -> object.set(string(key), json(of)));
            return object;
        }
        if (value instanceof Collection<?> many) {
            return JSON.arrayNode().addAll(many.stream().map(EdnHistory::json).toList());
        }
        if (value instanceof Boolean truth) {
            return JSON.booleanNode(truth);
        }
        if (value instanceof Long || value instanceof BigInteger) {
            return JSON.numberNode(new BigInteger(value.toString()));
        }
        return value instanceof Number
                ? JSON.numberNode(new BigDecimal(value.toString()))
                : JSON.textNode(string(value));
    }

    private static String string(@Nullable Object value) {
        return value instanceof Keyword keyword ? keyword.toString().substring(1) : String.valueOf(value);
    }

    @Override
    public int read() {
        if (!hasNext()) {
            ranOut = true;
            return END_OF_INPUT;
        }
        return text.charAt(next++);
    }

    @Override
    public void unread(int read) {
        next -= read == END_OF_INPUT ? 0 : 1;
    }

    @Override
    public void close() {
        // Nothing to close: the file is in memory.
    }

    private boolean hasNext() {
        while (next >= text.length() && lines.hasNext()) {
            line = lines.next();
            text = line.text() + (line.ended() ? "\n" : "");
            next = 0;
        }
        return next < text.length();
    }

    /** Skips white space and then this text, if it is next; returns whether it was. */
    private boolean skip(String wanted) {
        skipSpace();
        boolean there = text.startsWith(wanted, next);
        next += there ? wanted.length() : 0;
        return there;
    }

    /** Skips white space and comments; returns whether anything follows. */
    private boolean skipSpace() {
        boolean comment = false;
        while (hasNext()) {
            char read = text.charAt(next);
            if (!comment && !Character.isWhitespace(read) && read != ',' && read != ';') {
                return true;
            }
            comment = read == ';' || (comment && read != '\n');
            next++;
        }
        return false;
    }
}
