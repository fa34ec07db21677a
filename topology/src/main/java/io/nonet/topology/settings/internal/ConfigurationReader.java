package io.nonet.topology.settings.internal;

import io.nonet.topology.TopologyException;
import io.nonet.topology.settings.internal.AgentSetting.Form;
import io.nonet.topology.settings.internal.HclLexer.Dialect;
import io.nonet.topology.settings.internal.HclLexer.Kind;
import io.nonet.topology.settings.internal.HclLexer.Token;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the settings of a configuration in HCL 1 or JSON.
 *
 * <p>Its tokens are those of {@code hcl/scanner/scanner.go} in hashicorp/hcl 1.0, with which both agents read their files. The agents
 * check the rest of the file, such as its commas: in JSON, Nomad takes one before a closing bracket, and Consul does not.
 */
public final class ConfigurationReader {
    private static final int DEEPEST = 50;
    private static final Pattern ESCAPE = Pattern.compile("\\\\(u\\p{XDigit}{4}|.)");
    private static final Pattern LITERAL =
            Pattern.compile("true|false|null|-?0[xX]\\p{XDigit}++|-?(\\d++\\.?\\d*+|\\.\\d++)([eE][-+]?\\d++)?");
    private static final Pattern WORD = Pattern.compile("^[\\p{L}_][-.\\p{L}\\p{Nd}_]*+");

    private final String file;
    private final HclLexer lexer;
    private final boolean isHcl;
    private final List<AgentSetting> found = new ArrayList<>();
    /** The objects and lists around the current position, innermost first. */
    private final Deque<Level> open = new ArrayDeque<>();

    /** The keys before the next value or block: a block may have labels. */
    private final List<String> keys = new ArrayList<>();

    private boolean valueIsNext;
    private int line = 1;

    private final List<Piece> pieces = new ArrayList<>();
    /** The positions of the first of the keys, and of the current token. */
    private int keyStart;

    private int tokenStart;
    private int tokenEnd;

    /**
     * An object or a list, with the values in a list so far, and the number of settings before it.
     *
     * @param start the position of its first key; negative if it has none
     */
    private record Level(List<String> path, boolean list, int line, List<String> values, int before, int start) {}

    /**
     * A part of the text, from its first character to behind its last.
     *
     * @param setting for a text value it has that value; for a key with its whole value or block it has none
     */
    public record Piece(AgentSetting setting, int start, int end) {
        public boolean isValue() {
            return setting.form() == Form.TEXT;
        }
    }

    public static Dialect dialectOf(String text) {
        return text.stripLeading().startsWith("{") ? Dialect.JSON : Dialect.HCL1;
    }

    /** The inner ones come before those around them. */
    public static List<Piece> pieces(String file, String text) {
        return List.copyOf(new ConfigurationReader(file, text).pieces);
    }

    /**
     * All blocks and keys, in the order of the text. A list of objects counts as several blocks, and {@code null} as no value.
     *
     * @throws TopologyException if the text is neither HCL nor JSON
     */
    public static List<AgentSetting> read(String file, String text) {
        return List.copyOf(new ConfigurationReader(file, text).found);
    }

    private ConfigurationReader(String file, String text) {
        this.file = file;
        this.isHcl = dialectOf(text) == Dialect.HCL1;
        this.lexer = new HclLexer(text, 0, dialectOf(text));
        open.push(new Level(List.of(), false, 1, List.of(), 0, -1));
        for (Token token = lexer.next(); token.kind() != Kind.END; token = lexer.next()) {
            String read = token.kind() == Kind.OPENING ? string(token.text()) : token.text();
            if (!isHcl && (token.isComment() || read.equals("=") || read.startsWith("<"))) {
                throw wrong("JSON", token.isComment() ? "a comment" : "the syntax of HCL");
            }
            if (read.matches("[\n},]")) {
                endMissingValues();
            }
            if (!token.isBlank() && !read.equals(",")) {
                tokenStart = token.start();
                tokenEnd = tokenStart + read.length();
                token(read);
            }
            line += (int) read.chars().filter(c -> c == '\n').count();
        }
        endMissingValues();
        if (open.size() > 1 || valueIsNext || !keys.isEmpty()) {
            throw wrong("a closing bracket or a value", "the end of the file");
        }
    }

    /** A {@link MissingValue} by itself stands for whole settings. */
    private void endMissingValues() {
        if (!valueIsNext && !keys.isEmpty() && keys.stream().allMatch(MissingValue::isIn)) {
            value(Form.TEXT, keys.get(0));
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
        } else if (MissingValue.isIn(token) && !token.startsWith("<<")) {
            word(token);
        } else if (valueIsNext || inList()) {
            // Agents refuse other values too, but they log them, and one may be a secret without its quotation
            // marks.
            if (!token.startsWith("<<") && !LITERAL.matcher(token).matches()) {
                throw wrong("a text in quotation marks, a number, true or false", "something else");
            }
            if (token.startsWith("<<")) {
                value(Form.TEXT, token.substring(token.indexOf('\n') + 1, token.lastIndexOf('\n') + 1));
            } else if (token.equals("null")) {
                if (!inList()) {
                    member(path(), line, keyStart);
                }
                endOfValue();
            } else {
                value(Form.LITERAL, token);
            }
        } else if (!isHcl) {
            throw wrong("a key in quotation marks", "something else");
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
            value(
                    Form.TEXT,
                    ESCAPE.matcher(word).replaceAll(escape -> Matcher.quoteReplacement(unescaped(escape.group(1)))));
            return;
        }
        if (word.indexOf('\\') >= 0) {
            throw wrong("a key without a backslash", "one with a backslash");
        }
        if (!keys.isEmpty()) {
            found.add(new AgentSetting(path(), Form.BLOCK, List.of(), file, line));
        }
        keyStart = keys.isEmpty() ? tokenStart : keyStart;
        keys.add(word);
    }

    private static String unescaped(String escape) {
        if (escape.length() > 2) {
            return Character.toString(Integer.parseInt(escape.substring(1), 16));
        }
        int control = "bfnrt".indexOf(escape);
        return control < 0 ? escape : "\b\f\n\r\t".substring(control, control + 1);
    }

    private List<String> path() {
        if (open.element().path().size() + keys.size() > DEEPEST) {
            throw wrong("at most " + DEEPEST + " blocks within each other", "more");
        }
        return Stream.concat(open.element().path().stream(), keys.stream()).toList();
    }

    private void value(Form form, String text) {
        if (form == Form.TEXT) {
            pieces.add(new Piece(new AgentSetting(path(), form, List.of(text), file, line), tokenStart, tokenEnd));
        }
        if (inList()) {
            open.element().values().add(text);
        } else {
            member(path(), line, keyStart);
            found.add(new AgentSetting(path(), form, List.of(text), file, line));
        }
        endOfValue();
    }

    private void member(List<String> path, int firstLine, int start) {
        pieces.add(new Piece(new AgentSetting(path, Form.BLOCK, List.of(), file, firstLine), start, tokenEnd));
    }

    private void open(boolean list) {
        if (list && !valueIsNext && !inList()) {
            throw wrong("a key and its value", "a list");
        }
        List<String> path = path();
        if (!list && !path.isEmpty()) {
            found.add(new AgentSetting(path, Form.BLOCK, List.of(), file, line));
        }
        open.push(new Level(path, list, line, new ArrayList<>(), found.size(), keys.isEmpty() ? -1 : keyStart));
        endOfValue();
    }

    private void close(boolean list) {
        if (!list && inList() && isHcl && open.size() > 2) {
            // Within a block, HCL 1 lets a brace end a list, and drops that list.
            found.subList(open.pop().before(), found.size()).clear();
            return;
        }
        if (open.size() == 1 || inList() != list || valueIsNext || !keys.isEmpty()) {
            throw wrong("a key and its value", "a closing bracket");
        }
        Level closed = open.pop();
        if (closed.start() >= 0) {
            member(closed.path(), closed.line(), closed.start());
        }
        if (list && closed.before() == found.size()) {
            found.add(new AgentSetting(closed.path(), Form.LIST, closed.values(), file, closed.line()));
        }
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
