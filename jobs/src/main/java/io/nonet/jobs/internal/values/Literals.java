package io.nonet.jobs.internal.values;

import io.nonet.topology.settings.internal.HclLexer;
import io.nonet.topology.settings.internal.HclLexer.Dialect;
import io.nonet.topology.settings.internal.HclLexer.Kind;
import io.nonet.topology.settings.internal.HclLexer.Token;
import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the texts and numbers in HCL or JSON, at any depth. It refuses nothing, since the values of a wrong file must be hidden in the
 * message that says so.
 */
final class Literals {
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,99}(\\.\\d{1,99})?([eE][+-]?\\d{1,2})?");
    private static final Pattern AFTER_KEY = Pattern.compile("[ \\t]*(:|=(?!=))");
    private static final Pattern ESCAPE =
            Pattern.compile("(?s)\\\\(?:(u\\p{XDigit}{4}|U00(?:0\\p{XDigit}|10)\\p{XDigit}{4})|(.))");
    private static final int DEEPEST_TEMPLATE = 20;

    /** Both as they are written and as they are meant. */
    final Set<String> values = new LinkedHashSet<>();
    /** The names of attributes, and the keys of maps. */
    final Set<String> keys = new LinkedHashSet<>();

    private final String source;
    private final Deque<Token> rest = new ArrayDeque<>();
    private boolean hasTemplates;

    Literals(String source) {
        this.source = source;
        // Only HCL gives a meaning to ${, and a value does not say which of the two it is.
        for (Dialect dialect : List.of(Dialect.JSON, Dialect.HCL2)) {
            hasTemplates = dialect == Dialect.HCL2;
            HclLexer.tokens(source, dialect).filter(token -> !token.isBlank()).forEach(rest::add);
            expression(0, 0);
        }
    }

    /** Reads the tokens of at least this depth, within so many templates. Returns the values on the way. */
    private List<String> expression(int depth, int templates) {
        List<String> found = new ArrayList<>();
        boolean mayBeKey = true;
        while (hasNext(depth)) {
            Token token = rest.pop();
            boolean isString = token.kind() == Kind.OPENING && templates < DEEPEST_TEMPLATE;
            if (isString || token.kind() == Kind.WORD || token.kind() == Kind.TEXT) {
                String value = isString ? template(token, templates) : word(token.text());
                Token last = isString && hasNext(token.depth() + 1) ? rest.pop() : token;
                if (mayBeKey
                        && AFTER_KEY
                                .matcher(source)
                                .region(last.end(), source.length())
                                .lookingAt()) {
                    keys.add(value);
                } else {
                    found.add(value);
                    if (!token.text().startsWith("<<")) {
                        values.add(last.equals(token) ? token.text() : source.substring(token.end(), last.start()));
                    }
                }
            }
            mayBeKey = !token.text().equals("?") && !token.text().equals("=");
        }
        values.addAll(found);
        return found;
    }

    private static String word(String word) {
        return NUMBER.matcher(word).matches()
                ? new BigDecimal(word).stripTrailingZeros().toPlainString()
                : word;
    }

    /** Reads a string or a heredoc up to its closing. A file of values can only interpolate other literals. */
    private String template(Token opening, int templates) {
        StringBuilder text = new StringBuilder();
        List<String> parts = new ArrayList<>();
        while (hasNext(opening.depth() + 1) && rest.element().kind() != Kind.CLOSING) {
            Token token = rest.pop();
            if (token.kind() == Kind.TEXT) {
                String part = hasTemplates ? token.text().replace("$${", "${").replace("%%{", "%{") : token.text();
                part = opening.text().equals("\"") ? ESCAPE.matcher(part).replaceAll(Literals::unescaped) : part;
                parts.add(part);
                text.append(part);
            } else {
                List<String> inner = expression(token.depth() + 1, templates + 1);
                text.append(token.text().equals("${") ? String.join("", inner) : "");
            }
        }
        String whole = text.toString();
        parts.stream().filter(part -> !part.equals(whole)).forEach(values::add);
        return opening.text().startsWith("<<-") ? whole.stripTrailing().stripIndent() + "\n" : whole;
    }

    private static String unescaped(MatchResult escape) {
        String letter = escape.group(2);
        return Matcher.quoteReplacement(
                letter == null
                        ? Character.toString(Integer.parseInt(escape.group(1).substring(1), 16))
                        : "nrtbf".contains(letter) ? escape.group().translateEscapes() : letter);
    }

    private boolean hasNext(int depth) {
        return !rest.isEmpty() && rest.element().depth() >= depth;
    }
}
