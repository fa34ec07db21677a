package io.nonet.cli;

import java.util.Locale;

/** Turns the plain text of help and schemas into Markdown that shows the same. */
final class Markdown {
    private Markdown() {}

    /** Text for a cell of a table. */
    static String cell(String text) {
        return escaped(text.strip().replaceAll("\\s+", " "));
    }

    /** A paragraph for each line. Lines that are indented keep their layout. */
    static String paragraphs(String text) {
        StringBuilder markdown = new StringBuilder();
        boolean isLaidOut = false;
        for (String line : text.lines().filter(one -> !one.isBlank()).toList()) {
            if (line.startsWith(" ") != isLaidOut) {
                isLaidOut = !isLaidOut;
                markdown.append(isLaidOut ? "\n```text\n" : "```\n");
            }
            markdown.append(isLaidOut ? line : "\n" + escaped(line)).append('\n');
        }
        return markdown + (isLaidOut ? "```\n" : "");
    }

    /** The anchor that GitHub generates for a heading. */
    static String anchor(String heading) {
        return heading.toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N} _-]", "")
                .replace(' ', '-');
    }

    private static String escaped(String text) {
        return text.replaceAll("[\\\\|*<$~]", "\\\\$0");
    }
}
