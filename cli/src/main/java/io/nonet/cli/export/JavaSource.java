package io.nonet.cli.export;

import io.nonet.chaos.link.Partition;
import io.nonet.chaos.link.Way;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes texts and values as Java, in ASCII, and collects the imports for them. */
final class JavaSource {
    /** A constant has at most 65,535 bytes, and a character up to three. */
    private static final int LONGEST_CONSTANT = 20_000;

    private final Set<String> imports = new TreeSet<>();

    Set<String> imports() {
        return imports;
    }

    String type(Class<?> type) {
        if (type.getEnclosingClass() != null) {
            return type(type.getEnclosingClass()) + "." + type.getSimpleName();
        }
        imports.add(type.getName());
        return type.getSimpleName();
    }

    String constant(Enum<?> value) {
        return type(value.getDeclaringClass()) + "." + value.name();
    }

    static String duration(Duration time) {
        return time.toMillisPart() == 0
                ? "Duration.ofSeconds(" + time.toSeconds() + ")"
                : "Duration.ofMillis(" + time.toMillis() + ")";
    }

    /**
     * A fault, or a part of one, by the constructors of its records. So a new type of fault needs nothing here.
     *
     * @param moved the names that may stand for other nodes
     */
    String value(Object value, Set<String> moved) {
        if (value instanceof String text) {
            return moved.contains(text) ? "node(" + literal(text) + ")" : literal(text);
        }
        if (value instanceof Enum<?> constant) {
            return constant(constant);
        }
        if (value instanceof Duration time) {
            return duration(time);
        }
        if (value instanceof Partition partition) {
            return moved.isEmpty()
                    ? partition(partition)
                    : "moved(" + partition(partition) + ", " + literals(moved) + ")";
        }
        if (value instanceof Record parts) {
            List<String> arguments = Stream.of(parts.getClass().getRecordComponents())
                    .map(part -> value(read(parts, part), moved))
                    .toList();
            return call("new " + type(parts.getClass()), arguments);
        }
        return value.toString();
    }

    /** With a line for each argument if they are long. */
    static String call(String method, List<String> arguments) {
        String inLine = String.join(", ", arguments);
        boolean fits = arguments.size() < 2 || method.length() + inLine.length() <= 100;
        return method + "("
                + (fits
                        ? inLine
                        : "\n" + String.join(",\n", arguments).indent(8).stripTrailing()) + ")";
    }

    private static Object read(Record parts, RecordComponent part) {
        try {
            return part.getAccessor().invoke(parts);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot read " + part, e);
        }
    }

    /** By its sides if it has any, else by its links. */
    private String partition(Partition partition) {
        Map<String, Set<String>> cutFrom = new TreeMap<>();
        partition.ways().forEach(way -> cutFrom.computeIfAbsent(way.from(), node -> new TreeSet<>())
                .add(way.to()));
        Map<Set<String>, List<String>> byCut = new LinkedHashMap<>();
        cutFrom.forEach((node, others) ->
                byCut.computeIfAbsent(others, any -> new ArrayList<>()).add(node));
        List<List<String>> sides = List.copyOf(byCut.values());
        String type = type(Partition.class);
        if (sides.size() == 1) {
            return type + ".oneWay(" + list(sides.get(0)) + ", "
                    + list(byCut.keySet().iterator().next()) + ")";
        }
        if (Partition.split(sides).ways().equals(partition.ways())) {
            return type + ".split("
                    + call("List.of", sides.stream().map(JavaSource::list).toList()) + ")";
        }
        return type + ".links("
                + list(partition.ways().stream().map(Way::toString).sorted().toList()) + ")";
    }

    static String list(Collection<String> texts) {
        return "List.of(" + literals(texts) + ")";
    }

    static String literals(Collection<String> texts) {
        return texts.stream().map(JavaSource::literal).collect(Collectors.joining(", "));
    }

    static String text(List<Piece> pieces) {
        List<String> parts = pieces.stream()
                .map(piece -> switch (piece.kind()) {
                    case TEXT -> literal(piece.text());
                    case SECRET -> "secrets.get(" + literal(piece.text()) + ")";
                    case NODE -> "node(" + literal(piece.text()) + ")";
                })
                .toList();
        return parts.isEmpty() ? literal("") : String.join(" + ", parts);
    }

    /** Whole lines become a text block, which may be indented further. */
    static String literal(String text) {
        if (text.length() > LONGEST_CONSTANT) {
            return literal(text.substring(0, LONGEST_CONSTANT)) + ".concat(" + literal(text.substring(LONGEST_CONSTANT))
                    + ")";
        }
        if (!text.endsWith("\n")) {
            return '"' + escaped(text).replace("\"", "\\\"").replace("\n", "\\n") + '"';
        }
        String lines = escaped(text).replace("\"\"", "\"\\\"").replace(" \n", "\\s\n");
        return "\"\"\"\n" + (lines + "\"\"\"").indent(8).stripTrailing();
    }

    /** The compiler reads Unicode escapes even in comments. */
    static String comment(String text) {
        return "// " + escaped(text).replace("\n", " ");
    }

    private static String escaped(String text) {
        StringBuilder ascii = new StringBuilder();
        text.chars().forEach(character -> {
            if (character == '\\') {
                // After a Unicode escape, javac 17 miscounts backslashes.
                ascii.append(ascii.lastIndexOf("\\u") == ascii.length() - 6 ? "\\134" : "\\\\");
            } else if (character > '~') {
                ascii.append("\\u%04x".formatted(character));
            } else if (character < ' ' && character != '\n') {
                ascii.append("\\%03o".formatted(character));
            } else {
                ascii.append((char) character);
            }
        });
        return ascii.toString();
    }
}
