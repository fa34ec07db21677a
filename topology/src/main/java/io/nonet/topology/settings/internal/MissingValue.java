package io.nonet.topology.settings.internal;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes and recognizes the placeholder that stands in a rendered template where a variable had no value. {@link HclLexer} reads a
 * placeholder as one word, so the text around it can still be parsed. Its name is that of the variable, or is empty if no variable
 * would fill it. After that, the name may have the rest of a {@link MissingReason}.
 */
public final class MissingValue {
    private static final String MARK = "\u01C2";
    private static final Pattern ONE =
            Pattern.compile(MARK + "[\u01C3\u01C1]?([\\w." + MissingReason.LETTERS + "-]*+)" + MARK);
    private static final Pattern NOT_IN_NAME = Pattern.compile("[^\\w." + MissingReason.LETTERS + "-]");

    private MissingValue() {}

    public static String of(String name) {
        return MARK + NOT_IN_NAME.matcher(name).replaceAll("_") + MARK;
    }

    public static String of(Collection<String> names) {
        return names.isEmpty()
                ? of("")
                : oneForEachVariable(names).map(MissingValue::of).collect(Collectors.joining());
    }

    /** Returns the placeholder for a construct that Nonet cannot compute, such as {@code the filter ipaddr}. */
    public static String because(String construct) {
        return of(MissingReason.of("").through(construct).name());
    }

    /** Of several reasons for one variable, a construct that the user cannot get past counts most. */
    public static Stream<String> oneForEachVariable(Collection<String> names) {
        Map<String, MissingReason> first = new LinkedHashMap<>();
        names.stream()
                .map(MissingReason::of)
                .forEach(reason -> first.merge(
                        reason.variable(),
                        reason,
                        (one, other) -> other.construct().isEmpty()
                                        || (!one.construct().isEmpty()
                                                && one.remedy().isEmpty())
                                ? one
                                : other));
        return first.values().stream().map(MissingReason::name);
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

    /** The text with other reasons in its placeholders. */
    public static String changed(String text, UnaryOperator<MissingReason> change) {
        if (!isIn(text)) {
            return text;
        }
        return ONE.matcher(text)
                .replaceAll(found -> text.substring(found.start(), found.start(1))
                        + of(change.apply(MissingReason.of(found.group(1))).name())
                                .substring(1));
    }

    /** The text with only the variables in its placeholders, so that it does not depend on where a construct stands. */
    public static String plain(String text) {
        return changed(text, reason -> MissingReason.of(reason.variable()));
    }

    /** The text for people, with a star for each. */
    public static String shown(String text) {
        return ONE.matcher(text).replaceAll("*");
    }
}
