package io.nonet.jobs.internal.template;

import io.nonet.jobs.internal.template.Lexer.Token;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The lines of a template with {@code env = true}. Nomad fails the task unless each is empty, a comment or {@code NAME=VALUE}. A name has
 * letters, digits, dots and underscores, and a value ends with its line ({@code parseLine} of go-envparse, at the commit of Nomad 1.6.3).
 */
final class EnvironmentLines {
    /** Turns the rest of any line into a value. */
    static final String NAME = "PLACEHOLDER=";

    private static final Pattern ACCEPTED = Pattern.compile("(?s)|#.*|(export )?[A-Za-z_][\\w.]*\\s*=.*");

    /** A line without an action that has no equals sign, or a value whose quotation mark is not closed. */
    private static final Pattern REFUSED =
            Pattern.compile("(?md)^[ \\t]*+[^\\s=#\\x00][^\\n=\\x00]*+(= *+(\"[^\"\\n\\x00]*+|'[^'\\n\\x00]*+))?$");

    private static final Set<String> BLOCKS = Set.of("with", "if", "range", "define", "block");

    private static final Set<String> SILENT = Set.of("else", "end", "template", "break", "continue");

    /**
     * Names the lines that only a placeholder can have made: the word alone, a path of it as a name, an empty object, or a field of that.
     * A test may change the word's last letter.
     */
    private static final String GUARD = " | print | regexReplaceAll"
            + " `(?im)^(?:[^=\\n]*placeholde[^=\\n]*|[^=\\n]*placeholder/.*|\\x7b\\x7d *|map\\[\\]|<nil>)$` `" + NAME
            + "$0`";

    /** This stands in place of each character of an action. */
    private static final char MASK = '\0';

    private final String text;
    private final String literal;
    private final List<List<Token>> actions;

    /** The starts of the actions that certainly stand in a value or a comment. */
    private final Set<Integer> inValue = new HashSet<>();

    EnvironmentLines(String text, Lexer.Lexed lexed) {
        this.text = text;
        this.actions = lexed.actions();
        char[] masked = text.toCharArray();
        lexed.inActions().stream().forEach(at -> masked[at] = MASK);
        this.literal = new String(masked);

        Deque<Boolean> atOpenings = new ArrayDeque<>();
        boolean isInValue = false;
        int at = 0;
        for (List<Token> tokens : actions) {
            Token first = tokens.get(0);
            for (; at < first.start(); at++) {
                isInValue = masked[at] == '=' || masked[at] == '#' || (isInValue && masked[at] != '\n');
            }
            if (BLOCKS.contains(first.text())) {
                atOpenings.push(isInValue);
            } else if (first.text().equals("else")) {
                isInValue = !atOpenings.isEmpty() && atOpenings.element();
            } else if (first.text().equals("end")) {
                // The block may have been left out.
                isInValue &= !atOpenings.isEmpty() && atOpenings.pop();
            }
            if (isInValue) {
                inValue.add(first.start());
            }
        }
    }

    /** Whether what an action prints may have to be a whole line. */
    boolean mayBeginVariable(List<Token> action) {
        return !inValue.contains(action.get(0).start());
    }

    /**
     * The text with a name before each placeholder that would lack one. What is wrong for another reason stays wrong.
     *
     * @param isMadeUp whether the start of a line, up to an equals sign, comes from a placeholder in the job file
     */
    String withNamedPlaceholders(Predicate<String> isMadeUp) {
        NavigableMap<Integer, String> insertions = new TreeMap<>();
        actions.stream()
                .filter(action -> mayBeginVariable(action) && prints(action))
                .forEach(action -> insertions.put(action.getLast().end(), GUARD));
        Matcher line = Pattern.compile("[^\\s" + MASK + "][^\\n]*").matcher(literal);
        while (line.find()) {
            String words = line.group().replace(String.valueOf(MASK), "").strip();
            if (!ACCEPTED.matcher(words).matches() && isMadeUp.test(words.replaceFirst("(?s)=.*", ""))) {
                insertions.put(line.start(), NAME);
            }
        }
        StringBuilder named = new StringBuilder(text);
        insertions.descendingMap().forEach((at, inserted) -> named.insert(at.intValue(), inserted));
        return named.toString();
    }

    /** The first that is certain: a trim marker may join a row to another, and a definition may be quoted. */
    Optional<Integer> refusedRow() {
        if (actions.stream().anyMatch(action -> action.get(0).text().equals("define"))) {
            return Optional.empty();
        }
        return REFUSED.matcher(literal)
                .results()
                .filter(row -> !row.group().contains(TemplateValues.PLACEHOLDER)
                        && !row.group().strip().equals("{}"))
                .filter(row -> !isTrimmed(row.start() - 1, -1) && !isTrimmed(row.end(), 1))
                .findFirst()
                .map(row -> (int) text.substring(0, row.end()).lines().count());
    }

    /** Whether the next thing in that direction is an action with a hyphen at its delimiter. */
    private boolean isTrimmed(int from, int direction) {
        return IntStream.iterate(from, at -> at >= 0 && at < text.length(), at -> at + direction)
                .dropWhile(at -> Character.isWhitespace(text.charAt(at)))
                .takeWhile(at -> literal.charAt(at) == MASK && !Character.isWhitespace(text.charAt(at)))
                .anyMatch(at -> text.charAt(at) == '-');
    }

    private static boolean prints(List<Token> action) {
        String first = action.get(0).text();
        boolean assigns = action.size() > 1 && action.get(1).text().matches(":?=");
        return !assigns && !BLOCKS.contains(first) && !SILENT.contains(first);
    }
}
