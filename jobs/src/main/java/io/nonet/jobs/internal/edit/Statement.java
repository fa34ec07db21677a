package io.nonet.jobs.internal.edit;

import io.nonet.topology.settings.internal.HclLexer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A block or an attribute of an HCL file, with its position in the text. Positions are indexes in that text. */
public final class Statement {
    private static final Pattern NAME = Pattern.compile("[\\p{L}_][\\p{L}\\p{N}_-]*|\"[^\"\\n]*\"");
    private static final Pattern LABEL = Pattern.compile("\"((?:[^\"\\\\\\n]++|\\\\.)*+)\"|([^\\s{\"/]++)");
    private static final String PLAIN_TEXT = "\"(?:[^\"\\\\$%]++|\\\\.|[$%](?!\\{))*+\"";
    private static final Pattern LITERAL =
            Pattern.compile("[\\d.]+|true|false|null|" + PLAIN_TEXT + "|\\[(?:[\\s,]++|" + PLAIN_TEXT + ")*+]");

    public final String text;
    public final String name;
    public final int start;
    /** The position of its equals sign, or of its opening brace. */
    public final int sign;
    /** The statements of a block. */
    public final List<Statement> body = new ArrayList<>();

    private final @Nullable Statement parent;
    private int end;

    /** A part of the text, without its end. */
    public record Range(int from, int to) {}

    private Statement(String text, @Nullable Statement parent, String name, int start, int sign) {
        this.text = text;
        this.parent = parent;
        this.name = name;
        this.start = start;
        this.sign = sign;
    }

    /**
     * The whole text, as a block without a name.
     *
     * @throws NotEditableException if it is not in HCL's own syntax
     */
    public static Statement file(String text) {
        Statement file = new Statement(text, null, "", 0, -1);
        file.end = file.readBody();
        if (file.end < text.length()) {
            throw file.unreadable(file.end);
        }
        return file;
    }

    /** Returns the position of the closing brace, or the text's length. */
    private int readBody() {
        int at = skipBlanks(sign + 1);
        while (at < text.length() && text.charAt(at) != '}') {
            Matcher word = NAME.matcher(text).region(at, text.length());
            int found = word.lookingAt() ? HclLexer.find(text, word.end(), "={\n") : text.length();
            if (found == text.length() || text.charAt(found) == '\n') {
                throw unreadable(at);
            }
            Statement next = new Statement(text, this, word.group(), at, found);
            next.end = next.isBlock() ? next.readBody() + 1 : expressionEnd(next.valueStart(), "}\n");
            if (next.end > text.length()) {
                throw unreadable(at);
            }
            body.add(next);
            at = skipBlanks(next.end);
        }
        return at;
    }

    private NotEditableException unreadable(int position) {
        return new NotEditableException("Nonet finds no block or attribute of HCL in line " + line(position) + ".");
    }

    /** The next position that has neither white space nor a comment. */
    private int skipBlanks(int from) {
        return HclLexer.find(text, from, token -> !token.isBlank());
    }

    /** The end of the last word before one of these characters. */
    private int expressionEnd(int from, String ends) {
        String expression = text.substring(from, HclLexer.find(text, from, ends));
        return from + HclLexer.withoutComments(expression).stripTrailing().length();
    }

    public boolean isBlock() {
        return sign < 0 || text.charAt(sign) == '{';
    }

    /** The position after its value, or after its closing brace. */
    public int end() {
        return end;
    }

    public int valueStart() {
        return skipBlanks(sign + 1);
    }

    /** The value of an attribute, as it is written. */
    public String value() {
        return text.substring(valueStart(), end);
    }

    /** Whether the value is written out, without a variable or a function. */
    public boolean isLiteral() {
        return LITERAL.matcher(value()).matches();
    }

    /** Where the entries of a list are. Empty unless the value is a list in brackets that no {@code for} makes. */
    public Optional<List<Range>> entries() {
        int open = valueStart();
        if (!text.startsWith("[", open) || HclLexer.find(text, open + 1, "]") != end - 1) {
            return Optional.empty();
        }
        List<Range> entries = new ArrayList<>();
        for (int at = skipBlanks(open + 1); at < end - 1; ) {
            int last = expressionEnd(at, ",]");
            entries.add(new Range(at, last));
            at = skipBlanks(Math.min(HclLexer.find(text, last, ",]") + 1, end - 1));
        }
        return Optional.<List<Range>>of(entries)
                .filter(all -> all.isEmpty() || !text(all.get(0)).matches("(?s)for\\s.*"));
    }

    public String text(Range range) {
        return text.substring(range.from(), range.to());
    }

    /** The first label of a block; empty if it has none. */
    public String label() {
        Matcher label = LABEL.matcher(text).region(skipBlanks(start + name.length()), sign);
        return !label.lookingAt() ? "" : label.group(1) != null ? label.group(1) : label.group(2);
    }

    /** The statements of its body that have this name, and the {@code dynamic} blocks that make such. */
    public List<Statement> named(String wanted) {
        return body.stream().filter(one -> one.kind().equals(wanted)).toList();
    }

    /** Returns its name, or that of the blocks that it makes. */
    public String kind() {
        return isDynamic() ? label() : name;
    }

    public boolean isDynamic() {
        return isBlock() && name.equals("dynamic");
    }

    /** The block that has its statements: itself, unless it is {@code dynamic}. */
    Statement content() {
        return isDynamic() ? named("content").stream().findFirst().orElse(this) : this;
    }

    public Optional<Statement> attribute(String wanted) {
        return named(wanted).stream().filter(one -> !one.isBlock()).findFirst();
    }

    /** The value of one of its attributes without quotation marks; empty if it has none of that name. */
    public String unquoted(String attribute) {
        return attribute(attribute)
                .map(one -> one.value().replaceFirst("(?s)^\"(.*)\"$", "$1"))
                .orElse("");
    }

    /** Itself and the blocks around it, the nearest first. */
    public Stream<Statement> outwards() {
        return parent == null ? Stream.of() : Stream.concat(Stream.of(this), parent.outwards());
    }

    /** All statements in it, at any depth. */
    public Stream<Statement> inwards() {
        return body.stream().flatMap(one -> Stream.concat(Stream.of(one), one.inwards()));
    }

    public int line() {
        return line(start);
    }

    private int line(int position) {
        return 1
                + (int) text.substring(0, position)
                        .chars()
                        .filter(one -> one == '\n')
                        .count();
    }
}
