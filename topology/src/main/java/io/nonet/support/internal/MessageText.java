package io.nonet.support.internal;

import java.time.Duration;
import java.util.Collection;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The numbers, times, lists and quotations in the messages of all modules. */
public final class MessageText {
    private static final int MOST_NAMED = 5;
    private static final Pattern BLANKS = Pattern.compile("[\\s\\p{Cntrl}]+");

    private MessageText() {}

    /** Joins names with commas, and shortens a long list to its first names and a count of the rest. */
    public static String some(Collection<String> names) {
        return some(names, MOST_NAMED);
    }

    /** Like {@link #some(Collection)}. A list that is only one name longer than {@code most} stays whole. */
    public static String some(Collection<String> names, int most) {
        return names.size() <= most + 1
                ? String.join(", ", names)
                : names.stream().limit(most).collect(Collectors.joining(", ")) + " and " + (names.size() - most)
                        + " more";
    }

    /** Replaces each run of white space and control characters with one space, and leaves none at the ends. */
    public static String oneLine(String text) {
        return BLANKS.matcher(text).replaceAll(" ").strip();
    }

    /** Keeps the first characters of a longer text, and ends it with an ellipsis. It never splits a character. */
    public static String shortened(String text, int characters) {
        return text.codePointCount(0, text.length()) <= characters
                ? text
                : text.substring(0, text.offsetByCodePoints(0, characters)) + "…";
    }

    /** Keeps the first and the last characters of a longer text. That suits the errors of Go programs, which end with their cause. */
    public static String withoutMiddle(String text, int first, int last) {
        return text.codePointCount(0, text.length()) <= first + last
                ? text
                : text.substring(0, text.offsetByCodePoints(0, first)) + " … "
                        + text.substring(text.offsetByCodePoints(text.length(), -last));
    }

    /** Replaces control characters, so that a file cannot send escape sequences to the terminal. */
    public static String printable(String text) {
        return text.replaceAll("[\\p{Cc}\\p{Cf}]", "?");
    }

    /** Returns a text such as {@code 1 machine} and {@code 9 machines}. */
    public static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    /** Returns a text such as {@code 2 d 23 h}, {@code 5 h 12 min}, {@code 12 min} or {@code 40 s}. Ignores the sign. */
    public static String duration(Duration duration) {
        Duration length = duration.abs();
        if (length.toDays() > 0) {
            return length.toDays() + " d " + length.toHoursPart() + " h";
        }
        if (length.toHours() > 0) {
            return length.toHours() + " h " + length.toMinutesPart() + " min";
        }
        return length.toMinutes() > 0 ? length.toMinutes() + " min" : length.toSeconds() + " s";
    }

    /** Returns a text such as {@code 1.42 s}. */
    public static String seconds(Duration duration) {
        return String.format(Locale.ROOT, "%.2f s", duration.toNanos() / 1e9);
    }
}
