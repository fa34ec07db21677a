package io.nonet.support.internal;

import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Escapes untrusted text, so that it is safe to show on a terminal. */
public final class VisibleText {
    /** Control characters, format characters, unpaired surrogates, and separators of lines and paragraphs. */
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}\\p{Zp}]");

    private static final Pattern INVISIBLE_IN_LINES = Pattern.compile(INVISIBLE + "(?<![\n\t])");

    private VisibleText() {}

    /**
     * Replaces invisible characters with escapes such as {@code \}{@code u001b}: control characters including line feeds, marks that change
     * the writing direction, and unpaired surrogates.
     */
    public static String of(String untrusted) {
        return INVISIBLE.matcher(untrusted).replaceAll(VisibleText::escape);
    }

    /**
     * Like {@link #of}, for a text of several lines: keeps tabs and line ends. JSON keeps its meaning, because invisible characters occur
     * only in its strings, where these escapes are valid.
     */
    public static String ofLines(String untrusted) {
        return INVISIBLE_IN_LINES.matcher(untrusted.replace("\r\n", "\n")).replaceAll(VisibleText::escape);
    }

    private static String escape(MatchResult invisible) {
        return invisible.group().chars().mapToObj("\\\\u%04x"::formatted).collect(Collectors.joining());
    }
}
