package io.nonet.topology;

import io.nonet.topology.internal.HclLexer;
import io.nonet.topology.internal.HclLexer.Dialect;
import io.nonet.topology.internal.HclLexer.Kind;
import io.nonet.topology.internal.HclLexer.Token;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Finds the keys of a configuration in HCL 1 or JSON.
 *
 * <p>Its tokens are those of {@code hcl/scanner/scanner.go} in hashicorp/hcl 1.0, with which both agents read their files. The agents
 * check the rest of the file.
 */
final class ConfigurationKeys {
    private static final Pattern LITERAL =
            Pattern.compile("true|false|null|-?0[xX]\\p{XDigit}++|-?(\\d++\\.?\\d*+|\\.\\d++)([eE][-+]?\\d++)?");
    private static final Pattern WORD = Pattern.compile("^[\\p{L}_][-.\\p{L}\\p{Nd}_]*+");

    private final String file;
    private final HclLexer lexer;
    /** Each key with the keys above it, such as {@code ports.http}, and the first line where it is set; in the order of the text. */
    final Map<String, Integer> found = new LinkedHashMap<>();
    /** The objects and lists around the current position, innermost first. */
    private final Deque<Level> open = new ArrayDeque<>();

    /** The keys before the next value or block: a block may have labels. */
    private final List<String> keys = new ArrayList<>();

    private boolean valueIsNext;
    private int line = 1;

    /** An object or a list; its path ends with a dot unless it is empty. */
    private record Level(String path, boolean list) {}

    /** @throws TopologyException if the text is neither HCL nor JSON */
    ConfigurationKeys(String file, String text) {
        this.file = file;
        this.lexer = new HclLexer(text, 0, text.stripLeading().startsWith("{") ? Dialect.JSON : Dialect.HCL1);
        open.push(new Level("", false));
        for (Token token = lexer.next(); token.kind() != Kind.END; token = lexer.next()) {
            String read = token.kind() == Kind.OPENING ? string(token.text()) : token.text();
            if (!token.isBlank() && !read.equals(",")) {
                token(read);
            }
            line += (int) read.chars().filter(c -> c == '\n').count();
        }
        if (open.size() > 1 || valueIsNext || !keys.isEmpty()) {
            throw wrong("a closing bracket or a value", "the end of the file");
        }
    }

    /** A whole string or heredoc. Of a heredoc without an end, only the sign that it begins with. */
    private String string(String opening) {
        Token first = lexer.next();
        Token closing = first.kind() == Kind.TEXT ? lexer.next() : first;
        if (closing.text().isEmpty() && opening.equals("\"")) {
            throw wrong("a quotation mark at the end of the string", "none");
        }
        return closing.text().isEmpty()
                ? "<"
                : opening + (first.kind() == Kind.TEXT ? first.text() : "") + closing.text();
    }

    private void token(String token) {
        char c = token.charAt(0);
        if (c == '"') {
            word(token.substring(1, token.length() - 1));
        } else if (c == '{' || c == '[') {
            open(c == '[');
        } else if (c == '}' || c == ']') {
            close(c == ']');
        } else if ((c == '=' || c == ':') && !keys.isEmpty() && !valueIsNext) {
            valueIsNext = true;
        } else if (valueIsNext || inList()) {
            // Agents refuse other values too, but they log them, and one may be a secret without its quotation
            // marks.
            if (!token.startsWith("<<") && !LITERAL.matcher(token).matches()) {
                throw wrong("a text in quotation marks, a number, true or false", "something else");
            }
            endOfValue();
        } else {
            String rest = WORD.matcher(token).replaceFirst("");
            if (!rest.isEmpty()) {
                throw wrong("a key and its value", Character.toString(rest.codePointAt(0)));
            }
            word(token);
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
        found.putIfAbsent(open.element().path() + String.join(".", keys), line);
    }

    private void open(boolean list) {
        if (list && !valueIsNext && !inList()) {
            throw wrong("a key and its value", "a list");
        }
        String path = open.element().path();
        open.push(new Level(keys.isEmpty() ? path : path + String.join(".", keys) + ".", list));
        endOfValue();
    }

    private void close(boolean list) {
        if (open.size() == 1 || inList() != list || valueIsNext || !keys.isEmpty()) {
            throw wrong("a key and its value", "a closing bracket");
        }
        open.pop();
    }

    private boolean inList() {
        return open.element().list();
    }

    private void endOfValue() {
        keys.clear();
        valueIsNext = false;
    }

    private TopologyException wrong(String expected, String instead) {
        return new TopologyException(file + ":" + line, expected, instead);
    }
}
