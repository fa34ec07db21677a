package io.nonet.topology;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the keys of a configuration in HCL 1 or JSON. A scanner, because comments and strings may contain text that looks like a key.
 *
 * <p>Its tokens are those of {@code hcl/scanner/scanner.go} in hashicorp/hcl 1.0, with which both agents read their files. The agents
 * check the rest of the file.
 */
final class ConfigurationKeys {
    private static final Pattern IGNORED = Pattern.compile("[\\s,\\uFEFF]++|#[^\\n]*+|//[^\\n]*+|/\\*(?s:.*?)\\*/");
    private static final Pattern HEREDOC =
            Pattern.compile("<<-?([\\p{L}\\p{Nd}_]++\\r?)\\n(?s:.*?)(?<=\\n)[ \\t\\r\\f\\x0B]*+\\1(?=\\n|\\z)");
    private static final Pattern LITERAL = Pattern.compile(
            "(true|false|null|-?0[xX]\\p{XDigit}++|-?(\\d++\\.?\\d*+|\\.\\d++)([eE][-+]?\\d++)?)(?![-+.\\p{L}\\p{Nd}_])");
    private static final Pattern WORD = Pattern.compile("[\\p{L}_][-.\\p{L}\\p{Nd}_]*+");

    private final String file;
    private final String text;
    private final boolean json;
    /** Each key with the keys above it, such as {@code ports.http}, and the first line where it is set; in the order of the text. */
    final Map<String, Integer> found = new LinkedHashMap<>();
    /** The objects and lists around the current position, innermost first. */
    private final Deque<Level> open = new ArrayDeque<>();

    /** The keys before the next value or block: a block may have labels. */
    private final List<String> keys = new ArrayList<>();

    private boolean valueIsNext;
    private int at;

    /** An object or a list; its path ends with a dot unless it is empty. */
    private record Level(String path, boolean list) {}

    /** @throws TopologyException if the text is neither HCL nor JSON */
    ConfigurationKeys(String file, String text) {
        this.file = file;
        this.text = text;
        this.json = text.stripLeading().startsWith("{");
        open.push(new Level("", false));
        while (at < text.length()) {
            token();
        }
        if (open.size() > 1 || valueIsNext || !keys.isEmpty()) {
            throw wrong("a closing bracket or a value", "the end of the file");
        }
    }

    private void token() {
        char c = text.charAt(at);
        if (skip(IGNORED)) {
            return;
        }
        if (c == '"') {
            int start = at;
            skipString();
            word(text.substring(start + 1, at - 1));
        } else if (c == '{' || c == '[') {
            open(c == '[');
        } else if (c == '}' || c == ']') {
            close(c == ']');
        } else if ((c == '=' || c == ':') && !keys.isEmpty() && !valueIsNext) {
            valueIsNext = true;
            at++;
        } else if ((valueIsNext || inList()) && skip(HEREDOC)) {
            endOfValue();
        } else if (valueIsNext || inList()) {
            // Agents refuse other values too, but they log them, and one may be a secret without its quotation
            // marks.
            if (!skip(LITERAL)) {
                throw wrong("a text in quotation marks, a number, true or false", "something else");
            }
            endOfValue();
        } else {
            int start = at;
            if (!skip(WORD)) {
                throw wrong("a key and its value", Character.toString(text.codePointAt(at)));
            }
            word(text.substring(start, at));
        }
    }

    /** Handles a word or a string, which is a value or a key. */
    private void word(String word) {
        if (valueIsNext || inList()) {
            endOfValue();
            return;
        }
        if (word.indexOf('\\') >= 0) {
            throw wrong("a key without a backslash", "one with a backslash");
        }
        keys.add(word);
        found.putIfAbsent(open.element().path() + String.join(".", keys), line());
    }

    private void open(boolean list) {
        if (list && !valueIsNext && !inList()) {
            throw wrong("a key and its value", "a list");
        }
        String path = open.element().path();
        open.push(new Level(keys.isEmpty() ? path : path + String.join(".", keys) + ".", list));
        endOfValue();
        at++;
    }

    private void close(boolean list) {
        if (open.size() == 1 || inList() != list || valueIsNext || !keys.isEmpty()) {
            throw wrong("a key and its value", "a closing bracket");
        }
        open.pop();
        at++;
    }

    private boolean inList() {
        return open.element().list();
    }

    private void endOfValue() {
        keys.clear();
        valueIsNext = false;
    }

    private boolean skip(Pattern token) {
        Matcher matcher = token.matcher(text).region(at, text.length());
        // The end of a heredoc looks back at the line before it, which may be outside the region.
        matcher.useTransparentBounds(true);
        if (!matcher.lookingAt()) {
            return false;
        }
        at = matcher.end();
        return true;
    }

    /** In HCL, quotes inside <code>${…}</code> do not end the string. */
    private void skipString() {
        int start = at;
        int braces = 0;
        for (at++; at < text.length(); at++) {
            char c = text.charAt(at);
            if (c == '"' && braces == 0) {
                at++;
                return;
            }
            if (c == '\\') {
                at++;
            } else if (c == '{' && (braces > 0 || (!json && text.charAt(at - 1) == '$'))) {
                braces++;
            } else if (c == '}' && braces > 0) {
                braces--;
            } else if (c == '\n' && braces == 0) {
                break;
            }
        }
        at = start;
        throw wrong("a quotation mark at the end of the string", "none");
    }

    private int line() {
        return 1 + (int) text.substring(0, at).chars().filter(c -> c == '\n').count();
    }

    private TopologyException wrong(String expected, String instead) {
        return new TopologyException(file + ":" + line(), expected, instead);
    }
}
