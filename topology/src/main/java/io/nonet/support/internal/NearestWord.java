package io.nonet.support.internal;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/** Finds the word that somebody probably meant to type. */
public final class NearestWord {
    private NearestWord() {}

    /** The word that differs least from the typed one, ignoring case; empty if more than half of the letters differ. */
    public static Optional<String> to(String typed, Collection<String> words) {
        String lowered = typed.toLowerCase(Locale.ROOT);
        return words.stream()
                .filter(word -> 2 * distance(lowered, word) <= Math.min(word.length(), typed.length()))
                .min(Comparator.comparingInt(word -> distance(lowered, word)));
    }

    /** The Levenshtein distance, computed row by row. */
    private static int distance(String from, String to) {
        int[] above = new int[to.length() + 1];
        for (int j = 0; j <= to.length(); j++) {
            above[j] = j;
        }
        for (int i = 1; i <= from.length(); i++) {
            int[] row = new int[to.length() + 1];
            row[0] = i;
            for (int j = 1; j <= to.length(); j++) {
                int replaced = above[j - 1] + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                row[j] = Math.min(replaced, 1 + Math.min(above[j], row[j - 1]));
            }
            above = row;
        }
        return above[to.length()];
    }
}
