package io.nonet.topology.file.internal;

import io.nonet.support.internal.NearestWord;
import io.nonet.topology.Driver;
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
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.DocumentStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.scanner.StreamReader;

/**
 * Reads one YAML mapping strictly, from top to bottom, and gives each error its position.
 *
 * <p>It follows aliases and merge keys, within limits, since a short text can expand without end.
 * It passes over keys at the top that begin with {@code x-}, which only hold anchors.
 */
public final class YamlReader {
    private static final String TOPOLOGY = "topology";
    private static final int LONGEST_TEXT = 1_000_000;
    private static final int MOST_IN_ALIASES = 4_000_000;
    private static final int DEEPEST = 50;

    /** The parser's own limit of 50 aliases is too low for a file of many jobs. This class refuses a key that is no text, in its own words. */
    private static final LoadSettings SETTINGS = LoadSettings.builder()
            .setMaxAliasesForCollections(LONGEST_TEXT)
            .setAllowNonScalarKeys(true)
            .build();

    private static final String YAML = "YAML";
    /** The texts that mean null in YAML. */
    private static final Set<String> NULLS = Set.of("", "~", "null", "Null", "NULL");

    private final Errors errors;
    private final String text;
    /** Each key's value, for errors that are found only later. */
    private final Map<String, Node> values = new HashMap<>();

    /** The characters that were read. Those of an anchor count again for each alias. */
    private long characters;

    /** The line of the key, or of the entry of a list, whose value is read next. */
    private int line = 1;

    /** Makes the exception for an error. Lines and columns count from 1. */
    public interface Errors {
        RuntimeException at(int line, int column, TopologyException broken);
    }

    public YamlReader(String text, Errors errors) {
        this.errors = errors;
        this.text = text;
        if (text.length() > LONGEST_TEXT) {
            throw wrong(
                    Optional.empty(), YAML, "at most " + LONGEST_TEXT + " characters", String.valueOf(text.length()));
        }
        requirePrintable(text);
    }

    /** Reads the whole text, which is one value. */
    public void document(Value whole) {
        Node top = parse().orElseThrow(() ->
                wrong(Optional.empty(), TOPOLOGY, "at least one key, such as name: nonet", "an empty file"));
        values.put(TOPOLOGY, top);
        whole.read(TOPOLOGY, top);
    }

    /** The keys that were read, each with its parents. */
    public Set<String> keys() {
        return values.keySet().stream().filter(key -> !key.equals(TOPOLOGY)).collect(Collectors.toUnmodifiableSet());
    }

    /** An error with the position of its key; at the top if the text lacks that key. */
    public RuntimeException located(TopologyException e) {
        return wrong(
                Optional.ofNullable(values.getOrDefault(e.rule(), values.get(TOPOLOGY)))
                        .flatMap(Node::getStartMark),
                e);
    }

    /** Reads the value of one key. */
    public interface Value {
        /**
         * Reads the value. The key includes its parents, such as {@code versions.consul}.
         *
         * @throws TopologyException if the value is refused; the caller adds the position
         */
        void read(String key, Node value);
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
            if (!(value instanceof MappingNode mapping)) {
                throw wrong(value, path, expected, describe(value));
            }
            readEntries(path, mapping, readers, new HashSet<>(), 0);
        };
    }

    /**
     * @param taken the keys that have a value already. A mapping's own come before merged ones, and earlier merges before later ones
     * @param merges the number of merges that have led to this mapping
     */
    private void readEntries(
            String path, MappingNode mapping, Function<String, Value> readers, Set<String> taken, int merges) {
        if (merges > DEEPEST) {
            throw wrong(mapping, YAML, "merges that are nested at most " + DEEPEST + " deep", "more");
        }
        Map<String, Node> seen = new HashMap<>();
        List<MappingNode> merged = new ArrayList<>();
        Value merge = (key, value) -> {
            if (!(value instanceof MappingNode other)) {
                throw wrong(value, key, "a mapping to merge", describe(value));
            }
            merged.add(other);
        };
        for (NodeTuple entry : mapping.getValue()) {
            Node next = entry.getKeyNode();
            count(next);
            String key = next instanceof ScalarNode scalar ? scalar.getValue() : "";
            String name = path.equals(TOPOLOGY) ? key : path + "." + key;
            Node first = seen.putIfAbsent(key, next);
            if (first != null) {
                throw wrong(
                        next, path, "each key once", key + " again (first in line " + line(first.getStartMark()) + ")");
            }
            if (key.equals("<<")) {
                oneOrList(merge, merge).read(name, entry.getValueNode());
            } else if (taken.add(key) && !name.startsWith("x-")) {
                Value reader;
                try {
                    reader = readers.apply(key);
                } catch (TopologyException e) {
                    throw wrong(next, path, e.expected(), describe(next) + e.found());
                }
                if (!(next instanceof ScalarNode)) {
                    throw wrong(next, path, "a name as the key", describe(next));
                }
                values.put(name, entry.getValueNode());
                line = line(next.getStartMark());
                read(reader, name, entry.getValueNode());
            }
        }
        merged.forEach(other -> readEntries(path, other, readers, taken, merges + 1));
    }

    private void read(Value reader, String key, Node value) {
        count(value);
        try {
            reader.read(key, value);
        } catch (TopologyException e) {
            throw wrong(value.getStartMark(), e.about(key));
        }
    }

    private void count(Node node) {
        characters += 1 + (node instanceof ScalarNode scalar ? scalar.getValue().length() : 0);
        if (characters > text.length() + MOST_IN_ALIASES) {
            throw wrong(node, YAML, "aliases that stand for at most " + MOST_IN_ALIASES + " characters", "more");
        }
    }

    /** True or false, without quotes. */
    public Value truth(Consumer<Boolean> consumer) {
        return (key, value) -> {
            if (!(value instanceof ScalarNode scalar)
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
            if (value instanceof ScalarNode scalar && scalar.isPlain() && NULLS.contains(scalar.getValue())) {
                otherwise.run();
            } else {
                given.read(key, value);
            }
        };
    }

    /** A value that another reader of the same text is for. */
    public Value anything() {
        return (key, value) -> {};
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
        return (path, value) -> (value instanceof MappingNode ? mapping : one).read(path, value);
    }

    /** Text, quoted or not. */
    public Value text(Consumer<String> consumer) {
        return (key, value) -> {
            if (!(value instanceof ScalarNode scalar) || (scalar.isPlain() && NULLS.contains(scalar.getValue()))) {
                throw wrong(value, key, "text", describe(value));
            }
            consumer.accept(scalar.getValue());
        };
    }

    /** A decimal whole number without quotes. */
    public Value number(IntConsumer consumer) {
        return (key, value) -> {
            if (!(value instanceof ScalarNode scalar)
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
            if (value instanceof SequenceNode) {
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
                Driver driver = entry instanceof ScalarNode scalar ? known.get(scalar.getValue()) : null;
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
    private void list(String path, Node value, String expected, Value entry) {
        if (!(value instanceof SequenceNode sequence)) {
            throw wrong(value, path, expected, describe(value));
        }
        int index = 0;
        for (Node next : sequence.getValue()) {
            line = line(next.getStartMark());
            read(entry, path + "[" + index++ + "]", next);
        }
    }

    /** Empty if the text has no document. */
    private Optional<Node> parse() {
        try {
            requireOnePlainDocument();
            return new Compose(SETTINGS).composeString(text);
        } catch (MarkedYamlEngineException e) {
            if (String.valueOf(e.getProblem()).contains("could not find expected ':'")) {
                // The parser notices this only in the next line.
                throw wrong(e.getContextMark(), YAML, "a key, a colon and a space", "no colon or no space after it");
            }
            // The parser's own words call each tab an indentation.
            String problem =
                    String.valueOf(e.getProblem()).replaceFirst(".*\\(TAB\\).*", "a tab; write a space instead");
            throw wrong(e.getProblemMark().or(e::getContextMark), YAML, "correct syntax", "an error: " + problem);
        } catch (YamlEngineException e) {
            throw wrong(Optional.empty(), YAML, "correct syntax", "an error: " + e.getMessage());
        }
    }

    /** Refuses tags, because no key needs them, and deep nesting, with which the parser of nodes would overflow its stack. */
    private void requireOnePlainDocument() {
        int depth = 0;
        int documents = 0;
        for (Event event : new Parse(SETTINGS).parseString(text)) {
            depth += event instanceof CollectionStartEvent ? 1 : event instanceof CollectionEndEvent ? -1 : 0;
            if (depth > DEEPEST) {
                throw wrong(event.getStartMark(), YAML, "values that are nested at most " + DEEPEST + " deep", "more");
            }
            if (event instanceof DocumentStartEvent && ++documents > 1) {
                throw wrong(event.getStartMark(), TOPOLOGY, "one document", "the start of another one");
            }
            Optional<String> tag = event instanceof ScalarEvent scalar
                    ? scalar.getTag()
                    : event instanceof CollectionStartEvent collection ? collection.getTag() : Optional.empty();
            if (tag.isPresent()) {
                throw wrong(event.getStartMark(), YAML, "values without tags", "the tag " + tag.get());
            }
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

    private RuntimeException wrong(Node at, String key, String expected, String found) {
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

    private static String describe(Node node) {
        if (node instanceof MappingNode) {
            return "a mapping";
        }
        if (node instanceof SequenceNode) {
            return "a list";
        }
        if (node instanceof ScalarNode scalar) {
            return !scalar.isPlain()
                    ? "\"" + scalar.getValue() + "\" in quotes"
                    : scalar.getValue().isEmpty()
                            ? "nothing"
                            : scalar.getValue().replace("\u00a0", "<no-break space>");
        }
        return "something else";
    }
}
