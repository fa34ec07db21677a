package io.nonet.cli.internal.settings;

import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The one definition of an option and of its key in {@code nonet.yaml}. The parser of the command line, the help, the reader of that file and
 * its schema follow from it.
 *
 * @param name the option's, without its dashes
 * @param label what the help calls its value, such as {@code NAME=FILE}
 * @param choices all values that it takes; none if they cannot be listed
 * @param shown what the command line that repeats a run has of a value
 */
public record Key(
        String name, Shape shape, String label, String description, List<String> choices, UnaryOperator<String> shown) {
    /** How its value is written in YAML. */
    public enum Shape {
        FLAG,
        TEXT,
        FLAG_OR_TEXT,
        /** One text or a list, each for an option of its own. */
        REPEATED,
        /** One text or a list, for one option with commas. */
        JOINED,
        /** A mapping, of which each entry is for an option of its own. */
        NAMED
    }

    public static Key flag(String name, String description) {
        return of(name, Shape.FLAG, "", description);
    }

    public static Key text(String name, String label, String description) {
        return of(name, Shape.TEXT, label, description);
    }

    public static Key flagOrText(String name, String label, String description) {
        return of(name, Shape.FLAG_OR_TEXT, label, description);
    }

    public static Key repeated(String name, String label, String description) {
        return of(name, Shape.REPEATED, label, description);
    }

    public static Key joined(String name, String label, String description) {
        return of(name, Shape.JOINED, label, description);
    }

    public static Key named(String name, String label, String description) {
        return of(name, Shape.NAMED, label, description);
    }

    private static Key of(String name, Shape shape, String label, String description) {
        return new Key(name, shape, label, description, List.of(), UnaryOperator.identity());
    }

    public Key among(List<String> values) {
        return new Key(name, shape, label, description, values, shown);
    }

    public Key among(Class<? extends Enum<?>> type) {
        return among(Stream.of(type.getEnumConstants()).map(Key::word).toList());
    }

    static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public Key shownAs(UnaryOperator<String> word) {
        return new Key(name, shape, label, description, choices, word);
    }

    public String option() {
        return "--" + name;
    }

    /** Whether its values are files or folders. */
    public boolean isPath() {
        return label.matches("(.*=)?(FILE|FOLDER|DIR|SCRIPT)");
    }

    /** Whether a value may come from the environment or from a file. An address may have a password. */
    public boolean mayBeSecret() {
        return label.matches(".*=VALUE|URL");
    }

    /** Whether it must. */
    public boolean isSecret() {
        return name.equals("secret");
    }
}
