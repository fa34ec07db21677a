package io.nonet.pipeline.internal.findings;

import io.nonet.topology.settings.internal.HclLexer;
import io.nonet.topology.settings.internal.HclLexer.Dialect;
import io.nonet.topology.settings.internal.HclLexer.Token;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Guesses which lines of a job file a message is about. Nomad's validation and the events of tasks name settings and values, but no lines.
 * It goes line by line, so it also reads JSON, templates, and files with wrong syntax.
 */
final class NamedLines {
    /** An attribute in HCL or JSON, or a block with a label. */
    private static final Pattern SETTING =
            Pattern.compile("\\s*+\"?([\\w.-]++)\"?\\s*+(?:[=:]\\s*+(.*)|\"([^\"]*+)\"\\s*+\\{.*)");

    private static final Pattern VALUE = Pattern.compile("\\[?\\s*+(?:\"([^\"]*+)\"|(-?[\\w.]++))");
    private static final Pattern JOB = Pattern.compile("\\s*+(?:job\\s|\"(?:ID|job)\"\\s*:)");

    /** Messages name these to say where something is, and not what is wrong. */
    private static final Set<String> PLACES = Set.of("job", "group", "task", "name", "id");

    private static final int LEAST_SCORE = 6;
    private static final int MOST_LINES = 5;
    private static final int LONGEST_LINE = 1000;

    private NamedLines() {}

    /** @param around the labels of the latest group and task before it */
    private record Setting(int line, String name, String value, List<String> around) {}

    /** The line of the block {@code job}; 1 if there is none. */
    public static int ofJob(String text) {
        List<String> lines = linesOfCode(text);
        for (int i = 0; i < lines.size(); i++) {
            if (JOB.matcher(lines.get(i)).lookingAt()) {
                return i + 1;
            }
        }
        return 1;
    }

    /** The lines whose names and values the message has, the likeliest first. */
    public static List<Integer> in(String text, String message) {
        List<Setting> all = settings(text);
        Scores scores = new Scores(all, message);
        return all.stream()
                .map(one -> Map.entry(one.line(), scores.of(one)))
                .filter(scored -> scored.getValue() >= LEAST_SCORE)
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .limit(MOST_LINES)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** A name or a value counts more if the file has it only once. */
    private static final class Scores {
        private static final int COMMON = 4;
        private static final int RARE_NAME = 6;
        private static final int RARE_VALUE = 9;

        private final Map<String, Long> names;
        private final Map<String, Long> values;
        private final Set<String> places;
        private final String words;
        /** With the names of Go's fields in words, such as {@code min healthy time}. */
        private final String spelledOut;
        /** The values that the message lists as the right ones. */
        private final String allowed;

        Scores(List<Setting> all, String message) {
            names = all.stream().collect(Collectors.groupingBy(Setting::name, Collectors.counting()));
            values = all.stream().collect(Collectors.groupingBy(Setting::value, Collectors.counting()));
            places = all.stream()
                    .filter(one -> PLACES.contains(one.name()))
                    .map(Setting::value)
                    .collect(Collectors.toSet());
            words = message.toLowerCase(Locale.ROOT);
            spelledOut = message.replaceAll("(?<=\\p{Ll})(?=\\p{Lu})", " ")
                    .toLowerCase(Locale.ROOT)
                    .replaceAll("\\b(min|max)imum\\b", "$1");
            allowed = words.contains("one of") ? words.substring(words.indexOf("one of")) : "";
        }

        long of(Setting one) {
            if (has(allowed, one.value())) {
                return 0;
            }
            boolean hasName = PLACES.contains(one.name())
                    ? one.name().equals("name") && has(words, "name") && words.contains('"' + one.value() + '"')
                    : has(words, one.name()) || has(spelledOut, one.name().replace('_', ' '));
            // Short numbers are in every list of errors.
            boolean hasValue = has(words, one.value())
                    && (hasName
                            || (!places.contains(one.value()) && !one.value().matches("\\d{1,2}|true|false")));
            int score = (hasName ? (names.getOrDefault(one.name(), 0L) == 1 ? RARE_NAME : COMMON) : 0)
                    + (hasValue ? (values.getOrDefault(one.value(), 0L) == 1 ? RARE_VALUE : COMMON) : 0);
            return score == 0
                    ? 0
                    : score
                            + one.around().stream()
                                    .filter(label -> has(words, label))
                                    .count();
        }
    }

    private static List<Setting> settings(String text) {
        List<Setting> settings = new ArrayList<>();
        List<String> lines = linesOfCode(text.toLowerCase(Locale.ROOT));
        String group = "";
        String task = "";
        for (int i = 0; i < lines.size(); i++) {
            Matcher setting = SETTING.matcher(lines.get(i));
            if (lines.get(i).length() > LONGEST_LINE || !setting.matches()) {
                continue;
            }
            String name = setting.group(1);
            String value = setting.group(3) == null ? firstValue(setting.group(2)) : setting.group(3);
            if (name.equals("group")) {
                group = value;
                task = "";
            } else if (name.equals("task")) {
                task = value;
            }
            settings.add(new Setting(i + 1, name, value, List.of(group, task)));
        }
        return settings;
    }

    private static List<String> linesOfCode(String text) {
        return HclLexer.blank(text, Dialect.HCL2, Token::isComment).lines().toList();
    }

    private static String firstValue(String expression) {
        Matcher value = VALUE.matcher(expression);
        return !value.lookingAt() ? "" : value.group(1) == null ? value.group(2) : value.group(1);
    }

    private static boolean has(String words, String word) {
        return !word.isEmpty()
                && words.contains(word)
                && Pattern.compile("(?<![\\w-])" + Pattern.quote(word) + "(?![\\w-])")
                        .matcher(words)
                        .find();
    }
}
