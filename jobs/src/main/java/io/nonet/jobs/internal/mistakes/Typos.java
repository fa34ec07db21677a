package io.nonet.jobs.internal.mistakes;

import io.nonet.support.internal.NearestWord;
import java.util.Collection;
import java.util.Locale;
import java.util.Optional;

/** Decides whether a name is a typo of a known name. The test is strict enough to refuse a job by. Suggestions use a looser one. */
public final class Typos {
    private Typos() {}

    /** The first of some names that a word is a slip of; empty if the word is one of them. */
    static Optional<String> meant(String word, Collection<String> names) {
        return names.contains(word)
                ? Optional.empty()
                : names.stream().filter(name -> isSlip(word, name)).findFirst();
    }

    /** The end of a message about an unknown word. */
    static String suggestion(String word, Collection<String> names) {
        return meant(word, names)
                .or(() -> NearestWord.to(word, names))
                .map(name -> "; did you mean " + name + "?")
                .orElse("");
    }

    /** Whether two texts differ only in case and punctuation, and in one letter or the order of two. Another digit makes another name. */
    public static boolean isSlip(String one, String other) {
        String first = plain(one);
        String second = plain(other);
        int shorter = Math.min(first.length(), second.length());
        int start = 0;
        while (start < shorter && first.charAt(start) == second.charAt(start)) {
            start++;
        }
        int end = 0;
        while (start + end < shorter
                && first.charAt(first.length() - 1 - end) == second.charAt(second.length() - 1 - end)) {
            end++;
        }
        String difference =
                first.substring(start, first.length() - end) + " " + second.substring(start, second.length() - end);
        return !one.equals(other) && difference.matches("\\D? \\D?|(\\D)(\\D) \\2\\1");
    }

    private static String plain(String text) {
        return text.toLowerCase(Locale.ROOT).replaceAll("[\\s_-]", "");
    }
}
