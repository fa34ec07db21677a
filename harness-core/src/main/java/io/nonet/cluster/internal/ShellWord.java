package io.nonet.cluster.internal;

/** Quotes text for a POSIX shell. */
public final class ShellWord {
    private ShellWord() {}

    /** The text as one word; in quotes only if it needs them. */
    public static String of(String text) {
        return text.matches("[\\w./=:,-][\\w./=:,#-]*") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
