package io.nonet.topology.internal;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes and recognizes the placeholder that stands in a rendered template where a variable had no value. {@link HclLexer} reads a
 * placeholder as one word, so the text around it can still be parsed. It carries the name of the variable, or an empty name if no variable
 * would fill it.
 */
public final class MissingValue {
    private static final String MARK = "\u01C2";
    private static final Pattern ONE = Pattern.compile(MARK + "[\u01C3\u01C1]?([\\w.-]*+)" + MARK);

    private MissingValue() {}

    public static String of(String name) {
        return MARK + name.replaceAll("[^\\w.-]", "_") + MARK;
    }

    public static String of(Collection<String> names) {
        return names.isEmpty() ? of("") : names.stream().map(MissingValue::of).collect(Collectors.joining());
    }

    /** Returns the placeholder for a variable that is set nowhere, so that a template's default holds. */
    public static String undefined(String name) {
        return MARK + "\u01C3" + of(name).substring(1);
    }

    /** Returns the placeholder for a value that may also turn out to be undefined, such as a fact. */
    public static String doubtful(String name) {
        return MARK + "\u01C1" + of(name).substring(1);
    }

    /** Whether a text has a placeholder that is undefined or {@link #doubtful}. */
    public static boolean mayBeUndefined(String text) {
        return text.contains(MARK + "\u01C3") || text.contains(MARK + "\u01C1");
    }

    public static boolean isIn(String text) {
        return text.contains(MARK);
    }

    public static boolean isAllOf(String text) {
        return ONE.matcher(text).matches();
    }

    public static boolean isUndefined(String text) {
        return isAllOf(text) && text.charAt(1) == '\u01C3';
    }

    public static Set<String> namesIn(String text) {
        return ONE.matcher(text)
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** The text for people, with a star for each. */
    public static String shown(String text) {
        return ONE.matcher(text).replaceAll("*");
    }
}
