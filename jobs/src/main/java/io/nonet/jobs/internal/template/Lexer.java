package io.nonet.jobs.internal.template;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits a template into the tokens of its actions, as {@code text/template/parse/lex.go} does. An action that has no end is left out. */
final class Lexer {
    private static final Pattern WORD =
            Pattern.compile("[-+]?\\d[\\w.]*+|[$\\p{L}_][\\p{L}\\p{N}_]*+|\\.[\\p{L}\\p{N}_.]*+|:=|(?s:.)");

    private final String text;
    private final Matcher word;
    private int at;

    /** @param text as in the template, a string with its quotation marks; the fields of a chain such as {@code .Data.key} are one token */
    record Token(String text, int start, int end) {}

    private Lexer(String text) {
        this.text = text;
        this.word = WORD.matcher(text);
    }

    /**
     * A template's text, taken apart.
     *
     * @param actions the tokens of each action that has some, without comments and trim markers
     * @param inActions the places of all characters that are not printed as they are, with the delimiters
     * @param unclosed where an action begins that has no end
     * @param empty where one begins that has neither a token nor a comment
     */
    record Lexed(List<List<Token>> actions, BitSet inActions, OptionalInt unclosed, OptionalInt empty) {}

    static Lexed read(String text, String left, String right) {
        Lexer lexer = new Lexer(text);
        List<List<Token>> actions = new ArrayList<>();
        BitSet inActions = new BitSet();
        OptionalInt unclosed = OptionalInt.empty();
        OptionalInt empty = OptionalInt.empty();
        while (lexer.skipPast(left)) {
            int start = lexer.at - left.length();
            List<Token> tokens = lexer.tokensUntil(right);
            if (!lexer.skipPast(right)) {
                unclosed = OptionalInt.of(start);
            } else if (!tokens.isEmpty()) {
                actions.add(tokens);
            } else if (!text.substring(start, lexer.at).contains("/*")) {
                empty = OptionalInt.of(start);
            }
            inActions.set(start, lexer.at);
        }
        return new Lexed(actions, inActions, unclosed, empty);
    }

    private List<Token> tokensUntil(String right) {
        List<Token> tokens = new ArrayList<>();
        while (at < text.length() && !text.startsWith(right, at)) {
            int start = at;
            if (text.startsWith("/*", at)) {
                at += 2;
                skipPast("*/");
                continue;
            }
            skipToken();
            String token = text.substring(start, at);
            if (!token.isBlank() && !token.equals("-")) {
                tokens.add(new Token(token, start, at));
            }
        }
        return tokens;
    }

    private void skipToken() {
        char first = text.charAt(at);
        if (first == '`') {
            at++;
            skipPast("`");
        } else if (first == '"' || first == '\'') {
            at++;
            while (at < text.length() && text.charAt(at) != first && text.charAt(at) != '\n') {
                at += text.charAt(at) == '\\' ? 2 : 1;
            }
            at = Math.min(at + 1, text.length());
        } else if (word.region(at, text.length()).lookingAt()) {
            at = word.end();
        }
    }

    /** Goes to the text's end if the sign does not come. */
    private boolean skipPast(String sign) {
        int found = text.indexOf(sign, at);
        at = found < 0 ? text.length() : found + sign.length();
        return found >= 0;
    }
}
