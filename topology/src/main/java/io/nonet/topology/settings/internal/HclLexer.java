package io.nonet.topology.settings.internal;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Cuts HCL into tokens, which together are the whole text. It refuses nothing, takes linear time, and does not recurse. */
public final class HclLexer {
    private static final Pattern SPACE = Pattern.compile("\\n|[\\p{javaWhitespace}\\uFEFF&&[^\\n]]++");
    private static final Pattern WORD = Pattern.compile("(?:[\\p{L}\\p{N}_-]|\\.\\d)[\\p{L}\\p{N}_.+-]*+");
    private static final Pattern LINE_COMMENT = Pattern.compile("(?:#|//)[^\\n]*+");
    private static final Pattern BLOCK_COMMENT = Pattern.compile("(?s)/\\*.*?\\*/");
    private static final Pattern HEREDOC = Pattern.compile("<<-?([\\p{L}\\p{N}_-]++)[ \\t]*+(\\r?)\\n");
    /** Each heredoc within another one searches the same text for its end. */
    private static final int DEEPEST_HEREDOC = 10;

    /** What <code>${…}</code> means in a string. */
    public enum Dialect {
        /** It is code, as in jobs and Terraform. */
        HCL2,
        /** It is text in which a quotation mark does not end the string, as in the files of agents. */
        HCL1,
        /** It is text like any other. */
        JSON
    }

    /** A string or a heredoc is an opening, then text and interpolations, and a closing. */
    public enum Kind {
        /** One line feed, or a run of other white space and byte order marks. */
        SPACE,
        COMMENT,
        /** A name with its dots, or a number. */
        WORD,
        /** One character, or the two that begin an interpolation or a directive. */
        SYMBOL,
        OPENING,
        TEXT,
        /** Empty if it is missing. A string then ends with its line. */
        CLOSING,
        END
    }

    /** A piece of the text. Its depth counts the brackets, strings and interpolations that are open before it. */
    public record Token(Kind kind, String text, int start, int depth, boolean isInHeredoc) {
        public int end() {
            return start + text.length();
        }

        public boolean isComment() {
            return kind == Kind.COMMENT;
        }

        public boolean isBlank() {
            return kind == Kind.SPACE || isComment();
        }
    }

    private record Heredoc(int depth, int lastLine, int end) {}

    private final String text;
    private final Dialect dialect;
    private final Matcher matcher;
    /** The first character of each bracket, string, heredoc and interpolation that is open, the innermost last. */
    private final StringBuilder open = new StringBuilder();

    private final Deque<Heredoc> heredocs = new ArrayDeque<>();
    private int at;
    private int noCommentEndsBefore;

    /** Starts at a position that is outside strings and comments. */
    public HclLexer(String text, int from, Dialect dialect) {
        this.text = text;
        this.at = Math.min(from, text.length());
        this.dialect = dialect;
        this.matcher = SPACE.matcher(text);
    }

    /** All tokens before the end. */
    public static Stream<Token> tokens(String text, Dialect dialect) {
        HclLexer lexer = new HclLexer(text, 0, dialect);
        return Stream.iterate(lexer.next(), token -> token.kind != Kind.END, token -> lexer.next());
    }

    /** The position of the next of these signs that is outside brackets, strings and comments; else the text's length. */
    public static int find(String text, int from, String signs) {
        return find(text, from, token -> token.depth == 0 && signs.indexOf(token.text.charAt(0)) >= 0);
    }

    /** The position of the next such token; the text's length if there is none, or an unclosed comment comes first. */
    public static int find(String text, int from, Predicate<Token> isWanted) {
        HclLexer lexer = new HclLexer(text, from, Dialect.HCL2);
        for (Token token = lexer.next(); token.kind != Kind.END; token = lexer.next()) {
            if (lexer.noCommentEndsBefore < text.length() && isWanted.test(token)) {
                return token.start;
            }
        }
        return text.length();
    }

    /** The text with spaces in place of some tokens. All else keeps its position and its line. */
    public static String blank(String text, Dialect dialect, Predicate<Token> isHidden) {
        return tokens(text, dialect)
                .map(token -> isHidden.test(token) ? spaces(token.text) : token.text)
                .collect(Collectors.joining());
    }

    private static String spaces(String text) {
        StringBuilder spaces = new StringBuilder();
        text.chars().forEach(one -> spaces.append(one == '\r' || one == '\n' ? (char) one : ' '));
        return spaces.toString();
    }

    /** The text with spaces in place of its comments, even of the line ends within them, since those end no statement. */
    public static String withoutComments(String text) {
        return tokens(text, Dialect.HCL2)
                .map(token -> token.isComment() ? " ".repeat(token.text.length()) : token.text)
                .collect(Collectors.joining());
    }

    /** Reads one token. After the last it returns the end, again and again. */
    public Token next() {
        int start = at;
        boolean isInHeredoc = !heredocs.isEmpty();
        if (isInHeredoc && at == limit()) {
            // Its marker also ends what is open in it, such as the ${#list} of a script.
            Heredoc heredoc = heredocs.pop();
            open.setLength(heredoc.depth);
            at = heredoc.end;
            return new Token(Kind.CLOSING, text.substring(start, at), start, heredoc.depth + 1, true);
        }
        int depth = open.length();
        Kind kind = isIn("\"<") ? readInText(isIn("\"")) : readInCode();
        return new Token(kind, text.substring(start, at), start, depth, isInHeredoc);
    }

    private Kind readInCode() {
        if (at == text.length()) {
            return Kind.END;
        } else if (skip(SPACE)) {
            return Kind.SPACE;
        } else if (skip(WORD)) {
            return Kind.WORD;
        } else if (skip(LINE_COMMENT) || skipBlockComment()) {
            return Kind.COMMENT;
        } else if (heredocs.size() < DEEPEST_HEREDOC && skip(HEREDOC)) {
            openHeredoc(matcher.group(1), dialect == Dialect.HCL1 ? matcher.group(2) : "[ \\t\\r]*+");
            return Kind.OPENING;
        }
        char sign = text.charAt(at);
        at = text.offsetByCodePoints(at, 1);
        if ("([{\"".indexOf(sign) >= 0) {
            open.append(sign);
        } else if (")]}".indexOf(sign) >= 0 && isIn(sign == '}' ? "([{$%" : "([{")) {
            open.setLength(open.length() - 1);
        }
        return sign == '"' ? Kind.OPENING : Kind.SYMBOL;
    }

    private boolean skipBlockComment() {
        if (at >= noCommentEndsBefore && text.startsWith("/*", at)) {
            if (skip(BLOCK_COMMENT)) {
                return true;
            }
            noCommentEndsBefore = limit();
        }
        return false;
    }

    private void openHeredoc(String marker, String restOfLine) {
        matcher.usePattern(Pattern.compile("(?md)^[ \\t\\r\\f\\x0B]*+" + marker + "(?=" + restOfLine + "$)"));
        boolean ends = matcher.region(at, limit()).find();
        heredocs.push(new Heredoc(open.length(), ends ? matcher.start() : limit(), ends ? matcher.end() : limit()));
        open.append('<');
    }

    private Kind readInText(boolean isQuoted) {
        int start = at;
        for (int braces = 0; at < limit() && !isAtInterpolation(); at++) {
            char next = text.charAt(at);
            if (isQuoted && next == '\\' && at + 1 < limit()) {
                at++;
            } else if (isQuoted && braces == 0 && (next == '"' || next == '\n')) {
                break;
            } else if (dialect == Dialect.HCL1 && next == '{' && (braces > 0 || text.charAt(at - 1) == '$')) {
                braces++;
            } else if (next == '}' && braces > 0) {
                braces--;
            }
        }
        if (at > start) {
            return Kind.TEXT;
        }
        if (isAtInterpolation()) {
            open.append(text.charAt(at));
            at += 2;
            return Kind.SYMBOL;
        }
        open.setLength(open.length() - 1);
        at += text.startsWith("\"", at) ? 1 : 0;
        return Kind.CLOSING;
    }

    /** A doubled sign is an escape. */
    private boolean isAtInterpolation() {
        return dialect == Dialect.HCL2
                && (text.startsWith("${", at) || text.startsWith("%{", at))
                && text.charAt(at - 1) != text.charAt(at);
    }

    private boolean isIn(String openings) {
        return !open.isEmpty() && openings.indexOf(open.charAt(open.length() - 1)) >= 0;
    }

    private int limit() {
        return heredocs.isEmpty() ? text.length() : heredocs.element().lastLine;
    }

    private boolean skip(Pattern pattern) {
        boolean isNext = matcher.usePattern(pattern).region(at, limit()).lookingAt();
        at = isNext ? matcher.end() : at;
        return isNext;
    }
}
