package io.nonet.topology.file.internal;

import io.nonet.topology.Driver;
import io.nonet.topology.NearestWord;
import io.nonet.topology.TopologyException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingEndEvent;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.events.SequenceEndEvent;
import org.snakeyaml.engine.v2.events.SequenceStartEvent;
import org.snakeyaml.engine.v2.events.StreamEndEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.scanner.StreamReader;

/**
 * Reads one YAML mapping strictly, from top to bottom, and gives each error its position.
 *
 * <p>It reads the parser's events without building a document, so that an error ends the reading. It follows aliases and merge keys.
 * It passes over keys at the top that begin with {@code x-}, which only hold anchors.
 */
public final class YamlReader {
    private static final String TOPOLOGY = "topology";
    private static final int LONGEST_TEXT = 1_000_000;

    private static final String YAML = "YAML";
    /** The texts that mean null in YAML. */
    private static final Set<String> NULLS = Set.of("", "~", "null", "Null", "NULL");

    private final Errors errors;
    private final Aliases events;
    /** The first event of each key's value, for errors that are found only later. */
    private final Map<String, Event> values = new HashMap<>();

    /** The line of the key, or of the entry of a list, whose value is read next. */
    private int line = 1;

    /** Makes the exception for an error. Lines and columns count from 1. */
    public interface Errors {
        RuntimeException at(int line, int column, TopologyException broken);
    }

    public YamlReader(String text, Errors errors) {
        this.errors = errors;
        if (text.length() > LONGEST_TEXT) {
            throw wrong(
                    Optional.empty(), YAML, "at most " + LONGEST_TEXT + " characters", String.valueOf(text.length()));
        }
        requirePrintable(text);
        events = new Aliases(
                new Parse(LoadSettings.builder().build()).parseString(text).iterator(),
                (at, broken) -> wrong(at.getStartMark(), broken));
    }

    /** Reads the whole text, which is one value. */
    public void document(Value whole) {
        next(); // the start of the stream
        Event document = next();
        if (document instanceof StreamEndEvent) {
            throw wrong(document, TOPOLOGY, "at least one key, such as name: nonet", "an empty file");
        }
        Event top = next();
        values.put(TOPOLOGY, top);
        whole.read(TOPOLOGY, top);
        next(); // the end of the document
        Event end = next();
        if (!(end instanceof StreamEndEvent)) {
            throw wrong(end, TOPOLOGY, "one document", "the start of another one");
        }
    }

    /** The keys that were read, each with its parents. */
    public Set<String> keys() {
        return values.keySet().stream().filter(key -> !key.equals(TOPOLOGY)).collect(Collectors.toUnmodifiableSet());
    }

    /** An error with the position of its key; at the top if the text lacks that key. */
    public RuntimeException located(TopologyException e) {
        return wrong(
                Optional.ofNullable(values.getOrDefault(e.rule(), values.get(TOPOLOGY)))
                        .flatMap(Event::getStartMark),
                e);
    }

    /** Reads the value of one key. */
    public interface Value {
        /**
         * Reads the value that begins with this event. The key includes its parents, such as {@code versions.consul}.
         *
         * @throws TopologyException if the value is refused; the caller adds the position
         */
        void read(String key, Event value);
    }

    /** A mapping of known keys, each at most once. */
    public Value mapping(Map<String, Value> keys) {
        return entries("a mapping of keys to values", key -> {
            Value reader = keys.get(key);
            if (reader == null) {
                String meant = NearestWord.to(key, keys.keySet())
                        .map(word -> "; did you mean " + word + "?")
                        .orElse("");
                throw new TopologyException(key, "one of the keys " + String.join(", ", keys.keySet()), meant);
            }
            return reader;
        });
    }

    /**
     * A mapping with each key at most once.
     *
     * @param readers gives the reader of a key's value; if it refuses the key, what it has found follows the key in the message
     */
    public Value entries(String expected, Function<String, Value> readers) {
        return (path, value) -> {
            if (!(value instanceof MappingStartEvent)) {
                throw wrong(value, path, expected, describe(value));
            }
            readEntries(path, readers, new HashSet<>());
        };
    }

    /** @param taken the keys that have a value already. A mapping's own come before merged ones, and earlier merges before later ones */
    private void readEntries(String path, Function<String, Value> readers, Set<String> taken) {
        Map<String, Event> seen = new HashMap<>();
        List<Integer> merged = new ArrayList<>();
        Value merge = (key, value) -> {
            if (!(value instanceof MappingStartEvent)) {
                throw wrong(value, key, "a mapping to merge", describe(value));
            }
            merged.add(events.position());
            anything().read(key, value);
        };
        for (Event next = next(); !(next instanceof MappingEndEvent); next = next()) {
            String key = next instanceof ScalarEvent scalar ? scalar.getValue() : "";
            String name = path.equals(TOPOLOGY) ? key : path + "." + key;
            Event first = seen.putIfAbsent(key, next);
            if (first != null) {
                throw wrong(
                        next, path, "each key once", key + " again (first in line " + line(first.getStartMark()) + ")");
            }
            if (key.equals("<<")) {
                oneOrList(merge, merge).read(name, next());
            } else if (!taken.add(key) || name.startsWith("x-")) {
                anything().read(name, next());
            } else {
                Value reader;
                try {
                    reader = readers.apply(key);
                } catch (TopologyException e) {
                    throw wrong(next, path, e.expected(), describe(next) + e.found());
                }
                if (!(next instanceof ScalarEvent)) {
                    throw wrong(next, path, "a name as the key", describe(next));
                }
                Event start = next();
                values.put(name, start);
                line = line(next.getStartMark());
                read(reader, name, start);
            }
        }
        int end = events.position();
        for (int start : merged) {
            events.seek(start);
            readEntries(path, readers, taken);
        }
        events.seek(end);
    }

    private void read(Value reader, String key, Event start) {
        try {
            reader.read(key, start);
        } catch (TopologyException e) {
            throw wrong(start.getStartMark(), e.about(key));
        }
    }

    /** True or false, without quotes. */
    public Value truth(Consumer<Boolean> consumer) {
        return (key, value) -> {
            if (!(value instanceof ScalarEvent scalar)
                    || !scalar.isPlain()
                    || !scalar.getValue().matches("(?i)true|false")) {
                throw wrong(value, key, "true or false", describe(value));
            }
            consumer.accept(Boolean.valueOf(scalar.getValue()));
        };
    }

    /** Text, which is empty if there is no value. */
    public Value textOrNothing(Consumer<String> consumer) {
        return orNothing(text(consumer), () -> consumer.accept(""));
    }

    /** A value that may be left out after its key. */
    public Value orNothing(Value given, Runnable otherwise) {
        return (key, value) -> {
            if (value instanceof ScalarEvent scalar && scalar.isPlain() && NULLS.contains(scalar.getValue())) {
                otherwise.run();
            } else {
                given.read(key, value);
            }
        };
    }

    /** A value that another reader of the same text is for. */
    public Value anything() {
        return (key, value) -> {
            for (int depth = value instanceof CollectionStartEvent ? 1 : 0; depth > 0; ) {
                Event next = next();
                depth += next instanceof CollectionStartEvent ? 1 : next instanceof CollectionEndEvent ? -1 : 0;
            }
        };
    }

    /** A value whose reader is made each time, for the line of its key or of its entry in a list. */
    public Value inLine(IntFunction<Value> reader) {
        return (key, value) -> reader.apply(line).read(key, value);
    }

    /** A value, and what to do once it is read. That may still refuse it. */
    public Value then(Value reader, Runnable afterwards) {
        return (key, value) -> {
            reader.read(key, value);
            afterwards.run();
        };
    }

    public Value oneOrMapping(Value one, Value mapping) {
        return (path, value) -> (value instanceof MappingStartEvent ? mapping : one).read(path, value);
    }

    /** Text, quoted or not. */
    public Value text(Consumer<String> consumer) {
        return (key, value) -> {
            if (!(value instanceof ScalarEvent scalar) || (scalar.isPlain() && NULLS.contains(scalar.getValue()))) {
                throw wrong(value, key, "text", describe(value));
            }
            consumer.accept(scalar.getValue());
        };
    }

    /** A decimal whole number without quotes. */
    public Value number(IntConsumer consumer) {
        return (key, value) -> {
            if (!(value instanceof ScalarEvent scalar)
                    || !scalar.isPlain()
                    || !scalar.getValue().matches("-?(0|[1-9][0-9]*)")) {
                throw wrong(value, key, "a whole number", describe(value));
            }
            // A number that exceeds an int becomes the largest int, which the consumer refuses as out of range.
            int clamped = (int) Double.parseDouble(scalar.getValue());
            try {
                consumer.accept(clamped);
            } catch (TopologyException e) {
                throw clamped == Double.parseDouble(scalar.getValue())
                        ? e
                        : new TopologyException(key, e.expected(), scalar.getValue());
            }
        };
    }

    public Value oneOrList(Value one, Value entry) {
        return (path, value) -> {
            if (value instanceof SequenceStartEvent) {
                list(path, value, "a list", entry);
            } else {
                one.read(path, value);
            }
        };
    }

    /** Text that refers to something else, such as a file. Errors there have their own position and the text's. */
    public Value reference(Consumer<String> consumer) {
        return (key, value) -> {
            try {
                text(consumer).read(key, value);
            } catch (TopologyException e) {
                throw wrong(value.getStartMark(), e.about(key + ": " + e.rule()));
            }
        };
    }

    /** A list of drivers, each at most once. */
    public Value drivers(Consumer<Set<Driver>> consumer) {
        Map<String, Driver> known = new LinkedHashMap<>();
        for (Driver driver : Driver.values()) {
            known.put(driver.label(), driver);
        }
        String names = String.join(", ", known.keySet());
        return (path, value) -> {
            Set<Driver> listed = EnumSet.noneOf(Driver.class);
            list(path, value, "a list of " + names, (key, entry) -> {
                Driver driver = entry instanceof ScalarEvent scalar ? known.get(scalar.getValue()) : null;
                if (driver == null) {
                    throw wrong(entry, key, "one of " + names, describe(entry));
                }
                if (!listed.add(driver)) {
                    throw wrong(entry, key, "each entry once", describe(entry) + " again");
                }
            });
            consumer.accept(listed);
        };
    }

    /** Reads each entry of a list; their keys are such as {@code drivers[0]}. */
    private void list(String path, Event value, String expected, Value entry) {
        if (!(value instanceof SequenceStartEvent)) {
            throw wrong(value, path, expected, describe(value));
        }
        int index = 0;
        for (Event next = next(); !(next instanceof SequenceEndEvent); next = next()) {
            line = line(next.getStartMark());
            read(entry, path + "[" + index++ + "]", next);
        }
    }

    /** The next event. Refuses tags, because no key of a topology needs them. */
    private Event next() {
        try {
            Event event = events.next();
            if (event instanceof NodeEvent node) {
                requirePlain(node);
            }
            return event;
        } catch (MarkedYamlEngineException e) {
            if (String.valueOf(e.getProblem()).contains("could not find expected ':'")) {
                // The parser notices this only in the next line.
                throw wrong(e.getContextMark(), YAML, "a key, a colon and a space", "no colon or no space after it");
            }
            // The parser's own words call each tab an indentation.
            String problem = String.valueOf(e.getProblem()).replaceFirst(".*\\(TAB\\).*", "a tab; write a space instead");
            throw wrong(e.getProblemMark().or(e::getContextMark), YAML, "correct syntax", "an error: " + problem);
        } catch (YamlEngineException e) {
            throw wrong(Optional.empty(), YAML, "correct syntax", "an error: " + e.getMessage());
        }
    }

    private void requirePlain(NodeEvent node) {

        Optional<String> tag = node instanceof ScalarEvent scalar
                ? scalar.getTag()
                : node instanceof CollectionStartEvent collection ? collection.getTag() : Optional.empty();
        if (tag.isPresent()) {
            throw wrong(node, YAML, "values without tags", "the tag " + tag.get());
        }
    }

    /** Checks this before parsing, because the parser reports no line for a character that YAML does not allow. */
    private void requirePrintable(String text) {
        text.codePoints().filter(c -> !StreamReader.isPrintable(c)).findFirst().ifPresent(c -> {
            String before = text.substring(0, text.indexOf(c));
            int number =
                    1 + (int) before.chars().filter(passed -> passed == '\n').count();
            int column = 1 + before.codePointCount(before.lastIndexOf('\n') + 1, before.length());
            String found = String.format("the character U+%04X", c);
            throw errors.at(number, column, new TopologyException(YAML, "printable characters", found));
        });
    }

    private RuntimeException wrong(Event at, String key, String expected, String found) {
        return wrong(at.getStartMark(), key, expected, found);
    }

    private RuntimeException wrong(Optional<Mark> at, String key, String expected, String found) {
        return wrong(at, new TopologyException(key, expected, found));
    }

    private RuntimeException wrong(Optional<Mark> at, TopologyException broken) {
        return errors.at(line(at), at.map(Mark::getColumn).orElse(0) + 1, broken);
    }

    private static int line(Optional<Mark> at) {
        return at.map(Mark::getLine).orElse(0) + 1;
    }

    private static String describe(Event event) {
        if (event instanceof MappingStartEvent) {
            return "a mapping";
        }
        if (event instanceof SequenceStartEvent) {
            return "a list";
        }
        if (event instanceof ScalarEvent scalar) {
            return !scalar.isPlain()
                    ? "\"" + scalar.getValue() + "\" in quotes"
                    : scalar.getValue().isEmpty()
                            ? "nothing"
                            : scalar.getValue().replace("\u00a0", "<no-break space>");
        }
        return "something else";
    }
}
