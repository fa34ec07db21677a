package io.nonet.agentfiles.internal.template;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.topology.profiles.internal.AgentText.Line;
import io.nonet.topology.settings.internal.MissingValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Expands the variables of a shell script, and the marker words that the script replaces with values. Not thread-safe. */
final class ShellWords {
    private static final String COMMAND = "the output of a command in $(…)";

    /** Nomad fills in some itself. */
    private static final Pattern VARIABLE = Pattern.compile(
            "\\\\\\$|\\$\\{(?!NOMAD_envoy|attr\\.|node\\.|meta\\.)([\\w.]++)(?::?([-=?])([^{}]*+)|([^{}]*+))}|\\$\\((?:[^()]++|\\([^()]*+\\)){0,99}\\)|(?<![\\w$])\\$([A-Za-z_]\\w*+|\\d(?!\\w))|\\$([A-Z_]{2}\\w*+)");

    private static final Pattern MARKED = Pattern.compile(
            "@@(\\w++)@@|%%(\\w++)%%|(?<![A-Za-z\\d])__([A-Z][A-Z\\d_]{0,60})__|@([A-Z][A-Z\\d_]++)@|(?<!<)<([A-Za-z][\\w -]{0,60}+)>|(?<=[\"\\[=] ?)\\{([A-Za-z][\\w-]*+)}");
    private static final Pattern CAPITALS =
            Pattern.compile("(\\w++)(\"?\\s*+[=:]\\s*+\\[?\\s*+)(\"?)([A-Z][A-Z\\d_]{1,60}+)(?![\\w.+/=-])\\3");
    /** One in small letters is a placeholder only as a value. */
    private static final Pattern WORD = Pattern.compile(
            "(?<![\\p{L}\\d_])([A-Z][A-Z\\d_]*+(?!\\p{L})|[A-Z]{2}\\w*+|(?<=[=:\\[,][\\s\"]{0,3})[a-z]++_\\w++(?!\"?\\s*+[=:]))");

    /** A line of one of these keys reaches no node, whatever its value. */
    private static final Pattern OF_THE_SITE =
            Pattern.compile("\\W*+(encrypt|token|retry_join|[a-z]++_addr)\\b(?!.*\\\\n).*");

    private static final Pattern SUBSTITUTION =
            Pattern.compile("(?<![\\w/])s([/|@#,~])((?:(?!\\1).){1,200}+)\\1(.{0,300}?)\\1g?(?=[\"';\\s]|$)");

    /** What {@code sed} replaces in any script. A placeholder stands for a replacement that is unknown, or is not always the same. */
    private final Map<String, String> replaced = new HashMap<>();

    static String expand(String text, Scope scope) {
        return VARIABLE.matcher(text)
                .replaceAll(
                        found -> Matcher.quoteReplacement(valueOf(found, scope).replace('\n', ' ')));
    }

    private static String valueOf(MatchResult found, Scope scope) {
        if (found.group().equals("\\$")) {
            return "$";
        }
        String name = first(found, 1, 5, 6);
        if (name.isEmpty() || !first(found, 4).isEmpty()) {
            return MissingValue.because(name.isEmpty() ? COMMAND : "the shell's operator on $" + name);
        }
        Optional<JsonNode> value = scope.find(name);
        if (value.isEmpty() && first(found, 2).matches("[-=]") && !name.matches("\\d++")) {
            scope.unset.add(name);
            return expand(found.group(3).replace("\"", ""), scope);
        }
        String text = value.map(Values::print).orElse(MissingValue.of(name));
        return scope.allows(1 + text.length() / 100) ? text : MissingValue.because(Scope.TOO_MUCH);
    }

    /** The first of these groups that has matched; empty if none has. */
    private static String first(MatchResult found, int... groups) {
        for (int group : groups) {
            if (found.group(group) != null) {
                return found.group(group);
            }
        }
        return "";
    }

    /**
     * Notes the words that a command replaces. An ordinary word, such as {@code INFO}, is no placeholder.
     *
     * @return whether it replaces something, and only placeholders, addresses and keys
     */
    boolean learn(String command, UnaryOperator<String> expand) {
        List<MatchResult> all = SUBSTITUTION.matcher(command).results().toList();
        boolean areHarmless =
                !all.isEmpty() && !withoutSubstitutions(command).matches("(?s).*[/$\\d]\\s?[adic](\\\\|[\"'\\s;]).*");
        for (MatchResult found : all) {
            String word = found.group(2);
            String value = expand.apply(found.group(3)).replace("\\\"", "\"");
            if (word.matches("(?=.{6}|.*_)[A-Z][A-Z\\d_]*+|[A-Z]{2}[A-Za-z\\d]*+_\\w++")
                    || (word.matches("[A-Z]{2}[A-Z\\d]*+|[a-z]++_\\w++") && !value.equals(found.group(3)))
                    || (word.matches("[a-z]++_\\w++") && value.matches("\\d++|true|false|.*\\W.*"))) {
                String placeholder = MissingValue.of(word);
                replaced.merge(
                        word,
                        MissingValue.isIn(value) ? placeholder : value,
                        (one, other) -> one.equals(other) ? one : placeholder);
            } else {
                String bare = word.replaceAll("[\\\\\"]", "");
                areHarmless &= bare.matches("[A-Z]++(-[A-Z]++)++|\\d++(\\.\\d++){3}|\\$\\{?\\w++}?|\\{+[\\w .-]++}+")
                        || (OF_THE_SITE.matcher(bare).matches()
                                && OF_THE_SITE.matcher(value).matches())
                        || MissingValue.isAllOf(bare)
                        || MARKED.matcher(bare).matches();
            }
        }
        return areHarmless;
    }

    static String withoutSubstitutions(String command) {
        return SUBSTITUTION.matcher(command).replaceAll("");
    }

    /** The lines of an agent's file with all of them filled in. */
    List<Line> fill(List<Line> lines, Scope scope) {
        List<Line> filled = new ArrayList<>();
        long open = 0;
        for (Line line : lines) {
            String text = expand(line.text(), scope);
            // A command may go on in the next lines.
            int start = open > 0 ? 0 : text.strip().startsWith("$(") ? text.indexOf("$(") : -1;
            filled.add(line.with(start < 0 ? words(text, scope) : open > 0 ? "" : MissingValue.because(COMMAND)));
            open += start < 0
                    ? 0
                    : text.chars().map(c -> c == '(' ? 1 : c == ')' ? -1 : 0).sum();
        }
        return filled;
    }

    private String words(String line, Scope scope) {
        String text = MARKED.matcher(line)
                .replaceAll(found -> value(first(found, 1, 2, 3, 4, 5, 6).replace(' ', '_'), scope));
        if (!replaced.isEmpty()) {
            text = WORD.matcher(text)
                    .replaceAll(
                            found -> replaced.containsKey(found.group()) ? value(found.group(), scope) : found.group());
        }
        return CAPITALS.matcher(text)
                .replaceAll(found -> found.group(3).isEmpty() || namesItsKey(found.group(4), found.group(1))
                        ? "$1$2$3" + value(found.group(4), scope) + "$3"
                        : "$0");
    }

    /**
     * Whether a marker word is the name of its key, as in {@code node_class = "NODE_CLASS"}. Other words in capitals are values, such as
     * {@code "EU_WEST"}.
     */
    private static boolean namesItsKey(String word, String key) {
        String last = key.replaceFirst(".*_", "").toUpperCase(Locale.ROOT);
        return word.matches(
                "(.*_)?" + last + "(_NAME|_HERE|_VALUE)?|(.*_)?(PLACEHOLDER|CHANGE_?ME|REPLACE_?ME|TODO)(_.*)?");
    }

    private String value(String word, Scope scope) {
        return Matcher.quoteReplacement(scope.find(word)
                .map(Values::print)
                .orElseGet(() -> replaced.getOrDefault(word, MissingValue.of(word)))
                .replace('\n', ' '));
    }
}
