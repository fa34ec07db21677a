package io.nonet.pipeline.internal.terraform;

import io.nonet.jobs.internal.outline.HclOutline;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Cuts HCL into pieces, which stay text. It reads any text; of a wrong one it finds what it can. */
public final class HclText {
    private static final Pattern BETWEEN = Pattern.compile("(?:[\\s,]++|(?:#|//)[^\\n]*+|/\\*(?s:.*?)(?:\\*/|\\z))*+");

    private HclText() {}

    /**
     * The expressions of the attributes in a body or an object, by their names. A block is there with its body, under a name such as
     * {@code variable count}; the bodies of blocks of one name are joined.
     */
    public static Map<String, String> entries(String body) {
        Map<String, StringBuilder> found = new LinkedHashMap<>();
        for (int at = next(body, 0); at < body.length(); ) {
            int end = HclOutline.find(body, at, "=:{\n");
            if (end < body.length() && body.charAt(end) != '\n') {
                String name =
                        body.substring(at, end).replaceAll("[\\s\"]++", " ").strip();
                boolean isBlock = body.charAt(end) == '{';
                int start = end + 1;
                end = HclOutline.find(body, start, isBlock ? "}" : ",\n#");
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
    static Optional<Map<String, String>> object(String expression) {
        return expression.matches("(?s)\\{\\s*+(?!for ).*")
                ? Optional.of(entries(expression.substring(1, HclOutline.find(expression, 1, "}"))))
                : Optional.empty();
    }

    /** The arguments of a call, from the position after its opening bracket. */
    static List<String> arguments(String text, int from) {
        List<String> arguments = new ArrayList<>();
        for (int at = next(text, from); at < text.length() && text.charAt(at) != ')'; ) {
            int end = HclOutline.find(text, at, ",)");
            arguments.add(text.substring(at, end).strip());
            at = next(text, end);
        }
        return arguments;
    }

    /** An expression without its comments and the literal parts of its quoted strings. */
    static String code(String expression) {
        StringBuilder code = new StringBuilder();
        Deque<Character> open = new ArrayDeque<>(List.of(expression.startsWith("<<") ? '<' : '{'));
        for (int at = 0; at < expression.length() && !open.isEmpty(); at++) {
            char next = expression.charAt(at);
            if (open.element() != '{') {
                if (next == '\\' || expression.startsWith("$$", at)) {
                    at++;
                } else if (expression.startsWith("${", at) || expression.startsWith("%{", at)) {
                    open.push(expression.charAt(++at));
                } else if (next == '"' && open.element() == '"') {
                    open.pop();
                }
            } else if (next == '#' || expression.startsWith("//", at) || expression.startsWith("/*", at)) {
                at = next(expression, at) - 1;
                code.append(' ');
            } else {
                code.append(next);
                if (next == '"' || next == '{') {
                    open.push(next);
                } else if (next == '}') {
                    open.pop();
                }
            }
        }
        return code.toString();
    }

    private static int next(String text, int from) {
        Matcher between = BETWEEN.matcher(text).region(from, text.length());
        return between.lookingAt() ? between.end() : from;
    }
}
