package io.nonet.topology.settings.internal;

import io.nonet.topology.settings.internal.HclLexer.Dialect;
import io.nonet.topology.settings.internal.HclLexer.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Splits HCL into blocks, attributes and arguments without evaluating them. It accepts any text, and returns what it can find in an invalid one. */
public final class HclText {
    private HclText() {}

    /**
     * The expressions of the attributes in a body or an object, by their names. A block is there with its body, under a name such as
     * {@code variable count}; the bodies of blocks of one name are joined. Comments become spaces.
     */
    public static Map<String, String> entries(String hcl) {
        String body = HclLexer.withoutComments(hcl);
        Map<String, StringBuilder> found = new LinkedHashMap<>();
        for (int at = next(body, 0); at < body.length(); ) {
            int end = HclLexer.find(body, at, "=:{\n");
            if (end < body.length() && body.charAt(end) != '\n') {
                String name =
                        body.substring(at, end).replaceAll("[\\s\"]++", " ").strip();
                boolean isBlock = body.charAt(end) == '{';
                int start = end + 1;
                end = HclLexer.find(body, start, isBlock ? "}" : ",\n");
                if (!isBlock) {
                    found.remove(name);
                }
                found.computeIfAbsent(name, any -> new StringBuilder())
                        .append(body, start, end)
                        .append('\n');
            }
            at = next(body, body.startsWith("}", end) ? end + 1 : end);
        }
        Map<String, String> entries = new LinkedHashMap<>();
        found.forEach((name, text) -> entries.put(name, text.toString().strip()));
        return entries;
    }

    /** The entries of an expression that is an object, and is not computed by a loop. */
    public static Optional<Map<String, String>> object(String expression) {
        return expression.matches("(?s)\\{\\s*+(?!for ).*")
                ? Optional.of(entries(expression.substring(1, HclLexer.find(expression, 1, "}"))))
                : Optional.empty();
    }

    /** The arguments of a call, from the position after its opening bracket. */
    public static List<String> arguments(String text, int from) {
        List<String> arguments = new ArrayList<>();
        for (int at = next(text, from); at < text.length() && text.charAt(at) != ')'; ) {
            int end = HclLexer.find(text, at, ",)");
            arguments.add(text.substring(at, end).strip());
            at = next(text, end);
        }
        return arguments;
    }

    /** An expression with spaces in place of its comments and of the literal parts of its strings. */
    public static String code(String expression) {
        return HclLexer.blank(expression, Dialect.HCL2, token -> token.isComment() || token.kind() == Kind.TEXT);
    }

    private static int next(String text, int from) {
        return HclLexer.find(
                text, from, token -> !token.isBlank() && !token.text().equals(","));
    }
}
