package io.nonet.support.internal;

import java.util.List;

/** Prepares text from the user's files for a message. */
public final class MessageText {
    private static final int MOST_NAMED = 6;

    private MessageText() {}

    /** Joins names with commas, and shortens a long list to its first names and a count of the rest. */
    public static String some(List<String> names) {
        return names.size() <= MOST_NAMED
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, MOST_NAMED - 1)) + " and " + (names.size() - MOST_NAMED + 1)
                        + " more";
    }

    /** Replaces control characters, so that a file cannot send escape sequences to the terminal. */
    public static String printable(String text) {
        return text.replaceAll("[\\p{Cc}\\p{Cf}]", "?");
    }
}
