package io.nonet.topology;

import io.nonet.support.internal.MessageText;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A value of a topology is invalid. The message names its key, and says what is wrong with it. */
public final class TopologyException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Long enough for the list of all nodes of a large cluster. */
    private static final int LONGEST_RULE = 2000;

    private static final int LONGEST_FOUND = 120;

    /** Control and format characters, separators of lines and paragraphs, and unpaired surrogates. */
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}\\p{Cs}]");

    private final String rule;
    private final String expected;
    private final String found;
    /** Empty if the message is made of what was expected and found. */
    private final String sentences;

    /** The lines after the first, each with a line feed before it. */
    private final String details;

    /** Describes an invalid value. Control characters are escaped, and long texts are cut. */
    public TopologyException(String rule, String expected, String found) {
        this(rule, expected, found, "", "");
    }

    private TopologyException(String rule, String expected, String found, String sentences, String details) {
        super(printable(rule, LONGEST_RULE) + ": "
                + (sentences.isEmpty()
                        ? "expected " + printable(expected, LONGEST_RULE) + ", found " + printable(found, LONGEST_FOUND)
                        : printable(sentences, LONGEST_RULE))
                + details);
        this.details = details;
        this.sentences = sentences;
        this.rule = printable(rule, LONGEST_RULE);
        this.expected = printable(expected, LONGEST_RULE);
        this.found = printable(found, LONGEST_FOUND);
    }

    /** Returns a copy of this error with a message that gives the reason and the remedy, after the key. */
    public TopologyException saying(String reasonAndRemedy) {
        return saying(reasonAndRemedy, List.of());
    }

    /** Works like the overload above, but with further lines, such as one for each place. */
    public TopologyException saying(String reasonAndRemedy, List<String> lines) {
        return new TopologyException(
                rule,
                expected,
                found,
                reasonAndRemedy,
                lines.stream()
                        .map(line -> "\n  " + printable(line, LONGEST_RULE))
                        .collect(Collectors.joining()));
    }

    /** Returns a copy of this error about another key. */
    public TopologyException about(String key) {
        return new TopologyException(key, expected, found, sentences, details);
    }

    /** The key that is wrong, as in a topology file, such as {@code consul-servers}. */
    public String rule() {
        return rule;
    }

    /** What is allowed. */
    public String expected() {
        return expected;
    }

    /** What was found instead, on one line. */
    public String found() {
        return found;
    }

    /** Escapes control characters and cuts long texts: they may come from a file and are printed on a terminal. */
    private static String printable(String text, int longest) {
        Matcher invisible = INVISIBLE.matcher(MessageText.shortened(text, longest));
        return invisible.replaceAll(c -> String.format("\\\\u%04x", c.group().codePointAt(0)));
    }
}
