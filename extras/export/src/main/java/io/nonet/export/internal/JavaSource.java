package io.nonet.export.internal;

import io.nonet.cli.internal.host.InputFile.WrongFileException;
import io.nonet.observe.Observation.CommandCalled.Argument;
import io.nonet.support.internal.VisibleText;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes texts and values as Java, in ASCII, and collects the imports for them. */
final class JavaSource {
    /** A constant has at most 65,535 bytes, and a character up to three. */
    private static final int LONGEST_CONSTANT = 20_000;

    /** The width of a statement, without its indentation. */
    static final int WIDTH = 110;

    private final Set<String> imports = new TreeSet<>();

    /** The static ones first. */
    String imports() {
        return Stream.of(true, false)
                .map(isStatic -> imports.stream()
                        .filter(name -> name.startsWith("static ") == isStatic)
                        .map(name -> "import " + name + ";\n")
                        .collect(Collectors.joining()))
                .filter(lines -> !lines.isEmpty())
                .collect(Collectors.joining("\n"));
    }

    String type(Class<?> type) {
        return type(type.getName());
    }

    /** @param name as a class has it, with {@code $} before a nested one */
    String type(String name) {
        imports.add(name.split("\\$", -1)[0]);
        return name.substring(name.lastIndexOf('.') + 1).replace('$', '.');
    }

    /** A static member, which is imported. */
    String member(String type, String name) {
        imports.add("static " + type + "." + name);
        return name;
    }

    String constant(Enum<?> value) {
        return type(value.getDeclaringClass()) + "." + value.name();
    }

    String duration(Duration time) {
        if (time.toNanosPart() % 1_000_000 != 0) {
            return type(Duration.class) + ".ofNanos(" + time.toNanos() + "L)";
        }
        return type(Duration.class)
                + (time.toMillisPart() == 0 ? ".ofSeconds(" + time.toSeconds() : ".ofMillis(" + time.toMillis()) + ")";
    }

    /** An argument that is neither a text nor a path. A record is written with its constructor. */
    String value(Argument value) {
        if (value.type().equals(Duration.class.getName())) {
            return duration(Duration.parse(value.text()));
        }
        if (value.type().startsWith("java.lang.")) {
            return identifier(value.text());
        }
        String type = type(ArgumentTypes.type(value.type()));
        return value.text().isEmpty()
                ? "new " + type + "(" + value.parts().stream().map(this::value).collect(Collectors.joining(", ")) + ")"
                : type + "." + identifier(value.text());
    }

    /** Nothing in a damaged record may become code. */
    static String identifier(String name) {
        if (!name.matches("-?[\\w.$]+")) {
            throw new WrongFileException(
                    "Cannot export the record: expected a name or a number in a call, found " + VisibleText.of(name));
        }
        return name;
    }

    /** With further lines if the arguments are long. */
    static String call(String method, List<String> arguments) {
        StringBuilder call = new StringBuilder(method).append('(');
        for (int i = 0; i < arguments.size(); i++) {
            int width =
                    call.length() - call.lastIndexOf("\n") + arguments.get(i).length();
            call.append(i == 0 ? "" : width > WIDTH ? ",\n        " : ", ").append(arguments.get(i));
        }
        return call.append(')').toString();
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
