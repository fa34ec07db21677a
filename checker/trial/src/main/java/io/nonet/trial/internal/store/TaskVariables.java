package io.nonet.trial.internal.store;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads and fills in the variables of a task's environment. */
final class TaskVariables {
    private static final Pattern INTERPOLATION = Pattern.compile("\\$\\{([\\w.-]+)}");

    private static final Pattern ASSIGNMENT =
            Pattern.compile("\\s*(?:export\\s+)?([\\w.]+)\\s*=\\s*(.*)", Pattern.DOTALL);

    private TaskVariables() {}

    /** Replaces each {@code ${NAME}} that is known, as Nomad does. */
    static String interpolated(String text, Map<String, String> variables) {
        return INTERPOLATION
                .matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(variables.getOrDefault(found.group(1), found.group())));
    }

    /** The lines {@code name = value} of a template for variables, or of {@code rabbitmq.conf}. The last of a name wins. */
    static Map<String, String> variables(String text) {
        Map<String, String> variables = new HashMap<>();
        text.lines().map(ASSIGNMENT::matcher).filter(Matcher::matches).forEach(line -> {
            String value = line.group(2);
            boolean isQuoted = value.startsWith("\"") || value.startsWith("'");
            variables.put(
                    line.group(1),
                    isQuoted
                            ? ofSetting(value).get(0)
                            : value.replaceFirst("\\s#.*", "").strip());
        });
        return variables;
    }

    /** The words of a line of {@code redis.conf}. A word may be in quotes; in double ones, a backslash escapes. */
    static List<String> ofSetting(String line) {
        List<String> words = new ArrayList<>();
        int at = 0;
        while (at < line.length()) {
            char first = line.charAt(at++);
            if (Character.isWhitespace(first)) {
                continue;
            }
            boolean isQuoted = first == '"' || first == '\'';
            StringBuilder word = new StringBuilder(isQuoted ? "" : String.valueOf(first));
            while (at < line.length()) {
                char next = line.charAt(at++);
                if (isQuoted ? next == first : Character.isWhitespace(next)) {
                    break;
                }
                word.append(first == '"' && next == '\\' && at < line.length() ? line.charAt(at++) : next);
            }
            words.add(word.toString());
        }
        return words;
    }
}
