package io.nonet.jobs.internal.values;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the texts and numbers in HCL or JSON, at any depth. It refuses nothing, since the values of a wrong file must be hidden in the
 * message that says so.
 */
final class Literals {
    private static final Pattern COMMENT = Pattern.compile("(?:#|//)[^\\n]*|/\\*(?s:.*?)\\*/");
    private static final Pattern HEREDOC = Pattern.compile("<<(-?)([\\p{L}_][\\p{L}\\p{N}_-]*)\\r?\\n");
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}_-][\\p{L}\\p{N}_.+-]*");
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,99}(\\.\\d{1,99})?([eE][+-]?\\d{1,2})?");
    private static final Pattern AFTER_KEY = Pattern.compile("[ \\t]*(:|=(?!=))");
    private static final Pattern CODE_POINT = Pattern.compile("u\\p{XDigit}{4}|U00(0\\p{XDigit}|10)\\p{XDigit}{4}");
    private static final int DEEPEST_TEMPLATE = 20;

    /** Both as they are written and as they are meant. */
    final Set<String> values = new LinkedHashSet<>();
    /** The names of attributes, and the keys of maps. */
    final Set<String> keys = new LinkedHashSet<>();

    private final String source;
    private int at;
    private boolean hasTemplates;

    Literals(String source) {
        this.source = source;
        // Only HCL gives a meaning to ${, and a value does not say which of the two it is.
        expression(0);
        at = 0;
        hasTemplates = true;
        expression(0);
    }

    /** Reads up to the end of the source, or in a template up to the closing brace. Returns the values on the way. */
    private List<String> expression(int depth) {
        List<String> found = new ArrayList<>();
        int braces = 0;
        char before = ' ';
        while (at < source.length()) {
            char next = source.charAt(at);
            Matcher heredoc = here(HEREDOC);
            Matcher word = here(WORD);
            Matcher comment = here(COMMENT);
            if (comment.lookingAt()) {
                at = comment.end();
                continue;
            } else if (heredoc.lookingAt()) {
                found.add(heredoc(heredoc, depth));
            } else if (next == '"' || word.lookingAt()) {
                int start = next == '"' ? at + 1 : at;
                String value = next == '"' ? quoted(depth) : word(word);
                if (before != '?' && before != '=' && here(AFTER_KEY).lookingAt()) {
                    keys.add(value);
                } else {
                    found.add(value);
                    values.add(source.substring(start, at).replaceFirst("\"\\z", ""));
                }
            } else {
                at++;
                braces += next == '{' ? 1 : next == '}' ? -1 : 0;
                if (depth > 0 && braces < 0) {
                    break;
                }
            }
            before = Character.isWhitespace(next) ? before : next;
        }
        values.addAll(found);
        return found;
    }

    private String word(Matcher word) {
        at = word.end();
        return NUMBER.matcher(word.group()).matches()
                ? new BigDecimal(word.group()).stripTrailingZeros().toPlainString()
                : word.group();
    }

    private String quoted(int depth) {
        at++;
        String text = template(source.length(), true, depth);
        at = Math.min(source.length(), at + 1);
        return text;
    }

    private String heredoc(Matcher start, int depth) {
        boolean isIndented = !start.group(1).isEmpty();
        at = start.end();
        Matcher last = here(Pattern.compile("(?md)^[ \\t]*" + Pattern.quote(start.group(2)) + "[ \\t\\r]*$"));
        boolean ends = last.find();
        String text = template(ends ? last.start() : source.length(), false, depth);
        at = ends ? last.end() : source.length();
        return isIndented ? text.stripTrailing().stripIndent() + "\n" : text;
    }

    /** The text up to a position, or up to the closing quote. A file of values can only interpolate other literals. */
    private String template(int end, boolean isQuoted, int depth) {
        StringBuilder text = new StringBuilder();
        int part = 0;
        while (at < end && !(isQuoted && (source.charAt(at) == '"' || source.charAt(at) == '\n'))) {
            if (isQuoted && source.charAt(at) == '\\' && at + 1 < end) {
                escape(text);
            } else if (hasTemplates && (source.startsWith("$${", at) || source.startsWith("%%{", at))) {
                text.append(source, at + 1, at + 3);
                at += 3;
            } else if (hasTemplates
                    && depth < DEEPEST_TEMPLATE
                    && (source.startsWith("${", at) || source.startsWith("%{", at))) {
                boolean isPrinted = source.charAt(at) == '$';
                values.add(text.substring(part));
                at += 2;
                List<String> inner = expression(depth + 1);
                text.append(isPrinted ? String.join("", inner) : "");
                part = text.length();
            } else {
                text.append(source.charAt(at++));
            }
        }
        if (part > 0) {
            values.add(text.substring(part));
        }
        return text.toString();
    }

    private void escape(StringBuilder text) {
        at++;
        Matcher code = here(CODE_POINT);
        if (code.lookingAt()) {
            text.appendCodePoint(Integer.parseInt(code.group().substring(1), 16));
            at = code.end();
        } else {
            char letter = source.charAt(at++);
            int known = "nrtbf".indexOf(letter);
            text.append(known < 0 ? letter : "\n\r\t\b\f".charAt(known));
        }
    }

    private Matcher here(Pattern pattern) {
        return pattern.matcher(source).region(at, source.length());
    }
}
