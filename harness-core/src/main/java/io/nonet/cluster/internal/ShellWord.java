package io.nonet.cluster.internal;

/** Quotes text for a POSIX shell. */
public final class ShellWord {
    private ShellWord() {}

    /** The text as one word; in quotes only if it needs them. */
    public static String of(String text) {
        return text.matches("[\\w./=:,-][\\w./=:,#-]*") ? text : quoted(text);
    }

    /** The text as one word, always in quotes. */
    public static String quoted(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }
}
