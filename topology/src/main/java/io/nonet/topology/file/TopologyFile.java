package io.nonet.topology.file;

import io.nonet.topology.Agent;
import io.nonet.topology.ConfigurationFile;
import io.nonet.topology.Driver;
import io.nonet.topology.NearestWord;
import io.nonet.topology.Role;
import io.nonet.topology.Subnet;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyBuilder;
import io.nonet.topology.TopologyException;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.UnaryOperator;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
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
 * Reads topologies from YAML, strictly and from top to bottom. Every key is optional; the defaults are those of
 * {@link Topology#nineNodes()}.
 *
 * <p>It reads the parser's events without building a document, so that deeply nested or self-referencing texts cost no more than their
 * length.
 */
public final class TopologyFile {
    private static final int LONGEST_TEXT = 100_000;
    private static final String YAML = "YAML";
    private static final String TOPOLOGY = "topology";
    /** The texts that mean null in YAML. */
    private static final Set<String> NULLS = Set.of("", "~", "null", "Null", "NULL");

    private final String file;
    private final Iterator<Event> events;
    /** The first event of each key's value, for errors that are found only when the topology is built. */
    private final Map<String, Event> values = new HashMap<>();

    private TopologyFile(String file, String text) {
        this.file = file;
        if (text.length() > LONGEST_TEXT) {
            throw wrong(
                    Optional.empty(), YAML, "at most " + LONGEST_TEXT + " characters", String.valueOf(text.length()));
        }
        requirePrintable(text);
        events = new Parse(LoadSettings.builder().build()).parseString(text).iterator();
    }

    /**
     * Reads a topology that refers to no configuration files.
     *
     * @param fileName the file's name, used in messages only
     * @param yaml the whole file; one mapping, without tags, anchors and aliases
     * @throws TopologyFileException for the first error, from the top: the text is empty, not YAML or not a topology, or its
     *     values do not fit together
     */
    public static Topology parse(String fileName, String yaml) {
        return parse(fileName, yaml, named -> {
            throw new TopologyException(
                    "configuration",
                    "no configuration files, because this topology was read without its folder",
                    named);
        });
    }

    /**
     * Reads a topology.
     *
     * @param fileName the file's name, used in messages only
     * @param yaml the whole file, as above
     * @param files returns the text of a configuration file, whose path is relative to the topology file's folder
     * @throws TopologyFileException as above, and if a configuration file is invalid
     */
    public static Topology parse(String fileName, String yaml, UnaryOperator<String> files) {
        return new TopologyFile(fileName, yaml).read(files);
    }

    /**
     * The keys that a file sets, each with its parents, such as {@code versions} and {@code versions.nomad}. They tell a value that the file
     * states from the same value by default. Parameters and errors are those of {@link #parse(String, String, UnaryOperator)}.
     */
    public static Set<String> keys(String fileName, String yaml, UnaryOperator<String> files) {
        TopologyFile file = new TopologyFile(fileName, yaml);
        file.read(files);
        return Set.copyOf(file.values.keySet());
    }

    private Topology read(UnaryOperator<String> files) {
        TopologyBuilder builder = Topology.builder();
        Map<String, Value> versions = new LinkedHashMap<>();
        Map<String, Value> configuration = new LinkedHashMap<>();
        for (Agent agent : Agent.values()) {
            Consumer<String> version = asked -> builder.version(agent, asked);
            versions.put(agent.label(), oneOrList(text(version), reference(version)));
            Consumer<String> reader = named -> builder.configuration(ConfigurationFile.read(agent, named, files));
            configuration.put(agent.label(), oneOrList(reference(reader), reference(reader)));
        }
        Map<String, Value> prefixes = new LinkedHashMap<>();
        for (Role role : Role.values()) {
            prefixes.put(role.label(), text(prefix -> builder.namePrefix(role, prefix)));
        }
        Map<String, Value> keys = new LinkedHashMap<>();
        keys.put("name", text(builder::name));
        keys.put("datacenter", text(builder::datacenter));
        keys.put("region", text(builder::region));
        keys.put("subnet", text(cidr -> builder.subnet(Subnet.parse(cidr))));
        keys.put("raft-multiplier", number(builder::raftMultiplier));
        keys.put("versions", mapping(versions));
        keys.put("consul-servers", number(builder::consulServers));
        keys.put("nomad-servers", number(builder::nomadServers));
        keys.put("nomad-clients", number(builder::nomadClients));
        keys.put("node-names", mapping(prefixes));
        keys.put("drivers", drivers(builder::drivers));
        keys.put("configuration", mapping(configuration));

        next(); // the start of the stream
        Event document = next();
        if (document instanceof StreamEndEvent) {
            throw wrong(document, TOPOLOGY, "at least one key, such as name: nonet", "an empty file");
        }
        Event top = next();
        mapping(keys).read(TOPOLOGY, top);
        next(); // the end of the document
        Event end = next();
        if (!(end instanceof StreamEndEvent)) {
            throw wrong(end, TOPOLOGY, "one document", "the start of another one");
        }
        try {
            return builder.build();
        } catch (TopologyException e) {
            throw wrong(values.getOrDefault(e.rule(), top), e.rule(), e.expected(), e.found());
        }
    }

    /** Reads the value of one key. */
    private interface Value {
        /**
         * Reads the value that begins with this event. The key includes its parents, such as {@code versions.consul}.
         *
         * @throws TopologyException if the value is refused; the caller adds the position
         */
        void read(String key, Event value);
    }

    /** A mapping of known keys, each at most once. */
    private Value mapping(Map<String, Value> keys) {
        return (path, value) -> {
            if (!(value instanceof MappingStartEvent)) {
                throw wrong(value, path, "a mapping of keys to values", describe(value));
            }
            String known = String.join(", ", keys.keySet());
            Map<String, Event> seen = new HashMap<>();
            for (Event next = next(); !(next instanceof MappingEndEvent); next = next()) {
                String key = next instanceof ScalarEvent scalar ? scalar.getValue() : "";
                Value reader = keys.get(key);
                if (reader == null) {
                    String meant = NearestWord.to(key, keys.keySet())
                            .map(word -> "; did you mean " + word + "?")
                            .orElse("");
                    throw wrong(next, path, "one of the keys " + known, describe(next) + meant);
                }
                Event first = seen.putIfAbsent(key, next);
                if (first != null) {
                    String again = key + " again (first in line " + line(first.getStartMark()) + ")";
                    throw wrong(next, path, "each key once", again);
                }
                String name = path.equals(TOPOLOGY) ? key : path + "." + key;
                Event start = next();
                values.put(name, start);
                try {
                    reader.read(name, start);
                } catch (TopologyException e) {
                    throw wrong(start, name, e.expected(), e.found());
                }
            }
        };
    }

    /** Text, quoted or not. */
    private Value text(Consumer<String> consumer) {
        return (key, value) -> {
            if (!(value instanceof ScalarEvent scalar) || (scalar.isPlain() && NULLS.contains(scalar.getValue()))) {
                throw wrong(value, key, "text", describe(value));
            }
            consumer.accept(scalar.getValue());
        };
    }

    /** A decimal whole number without quotes. */
    private Value number(IntConsumer consumer) {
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
                throw wrong(value, key, e.expected(), scalar.getValue());
            }
        };
    }

    private Value oneOrList(Value one, Value entry) {
        return (path, value) -> {
            if (value instanceof SequenceStartEvent) {
                list(path, value, "a list", entry);
            } else {
                one.read(path, value);
            }
        };
    }

    /** Text that refers to something else, such as a file. Errors there have their own position and the text's. */
    private Value reference(Consumer<String> consumer) {
        return (key, value) -> {
            try {
                text(consumer).read(key, value);
            } catch (TopologyException e) {
                throw wrong(value, key + ": " + e.rule(), e.expected(), e.found());
            }
        };
    }

    /** A list of drivers, each at most once. */
    private Value drivers(Consumer<Set<Driver>> consumer) {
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
            entry.read(path + "[" + index++ + "]", next);
        }
    }

    /** The next event. Refuses tags, anchors and aliases, because no key of a topology needs them. */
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
            throw wrong(
                    e.getProblemMark().or(e::getContextMark), YAML, "correct syntax", "an error: " + e.getProblem());
        } catch (YamlEngineException e) {
            throw wrong(Optional.empty(), YAML, "correct syntax", "an error: " + e.getMessage());
        }
    }

    private void requirePlain(NodeEvent node) {
        if (node.getAnchor().isPresent()) { // true for aliases, too
            throw wrong(node, YAML, "values without anchors and aliases", "one");
        }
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
            int line = 1 + (int) before.chars().filter(passed -> passed == '\n').count();
            int column = 1 + before.codePointCount(before.lastIndexOf('\n') + 1, before.length());
            String found = String.format("the character U+%04X", c);
            throw new TopologyFileException(
                    file, line, column, new TopologyException(YAML, "printable characters", found));
        });
    }

    private TopologyFileException wrong(Event at, String key, String expected, String found) {
        return wrong(at.getStartMark(), key, expected, found);
    }

    private TopologyFileException wrong(Optional<Mark> at, String key, String expected, String found) {
        int column = at.map(Mark::getColumn).orElse(0) + 1;
        return new TopologyFileException(file, line(at), column, new TopologyException(key, expected, found));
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
