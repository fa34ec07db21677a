package io.nonet.agentfiles.internal.template;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.topology.profiles.internal.AgentText.Line;
import io.nonet.topology.settings.internal.MissingValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Applies Ansible's modules {@code lineinfile}, {@code blockinfile} and {@code replace} to the lines of a file in memory.
 *
 * @param number that of new lines; if it is 0, they get that of the line in their place
 */
record LineEdits(Step step, List<Line> lines, int number) {
    private static final Pattern FOLLOWED =
            Pattern.compile("path|dest|destfile|name|marker|create|backup|owner|group|mode|validate");
    /** Python and Java read these patterns alike, and none of them can take long. */
    private static final Pattern PLAIN =
            Pattern.compile("(?s)(?!.*(\\(\\?|\\)[*+{]|\\[\\[|&&|\\\\[^\\WsSdDwWb]|\\{,)).{1,200}");

    /** Empty if the task has an argument that is unknown, or is not followed. */
    Optional<List<Line>> result() {
        String pattern = step.text("regexp", "regex");
        try {
            if (!step.task().arguments().properties().stream().allMatch(argument -> isFollowed(argument.getKey()))) {
                return Optional.empty();
            }
            return switch (step.task().module()) {
                case "lineinfile" -> line(pattern);
                case "blockinfile" -> block();
                default -> replaced(pattern);
            };
        } catch (PatternSyntaxException e) {
            return Optional.empty();
        }
    }

    /** Words for what keeps it from having a result. */
    String obstacle() {
        try {
            return step.task().arguments().properties().stream()
                    .map(Map.Entry::getKey)
                    .filter(argument -> !isFollowed(argument))
                    .findFirst()
                    .map(argument -> "with this value of " + argument)
                    .orElse("with a match that Nonet cannot be sure of");
        } catch (PatternSyntaxException e) {
            return "with this regular expression";
        }
    }

    private boolean isFollowed(String argument) {
        String text = step.text(argument);
        return switch (argument) {
            case "state" -> text.matches("present|absent");
            case "line", "value", "block", "content", "replace" ->
                step.value(argument).isTextual() || step.value(argument).isIntegralNumber();
            case "regexp", "regex", "insertafter", "insertbefore" -> {
                // Nothing tells whether the file ends with a line feed.
                String last = lines.isEmpty() ? "" : lines.getLast().text();
                yield !MissingValue.isIn(text)
                        && PLAIN.matcher(text).matches()
                        && finding(text).test(last)
                                == Pattern.compile(text).matcher(last).find();
            }
            default -> FOLLOWED.matcher(argument).matches();
        };
    }

    /** Ansible searches in a line with its line feed. */
    private static Predicate<String> finding(String pattern) {
        Pattern compiled = Pattern.compile(pattern);
        return line -> compiled.matcher(line + "\n").find();
    }

    private Optional<List<Line>> line(String pattern) {
        String line = step.text("line", "value");
        List<Integer> found = pattern.isEmpty() ? List.of() : where(finding(pattern));
        List<Integer> equal = where(line::equals);
        if (step.text("state").equals("absent")) {
            List<Line> rest = lines;
            List<Integer> gone = pattern.isEmpty() ? equal : found;
            for (int i = gone.size() - 1; i >= 0; i--) {
                rest = new LineEdits(step, rest, number).with(gone.get(i), gone.get(i) + 1, "");
            }
            return Optional.of(rest);
        }
        if (found.isEmpty()) {
            return equal.isEmpty() ? insertion().map(at -> with(at, at, line)) : Optional.of(lines);
        }
        int last = found.getLast();
        return Optional.of(with(last, last + 1, line)).filter(any -> isSure(last));
    }

    private Optional<List<Line>> block() {
        String marker = step.task().arguments().has("marker") ? step.text("marker") : "# {mark} ANSIBLE MANAGED BLOCK";
        String begin = marker.replace("{mark}", "BEGIN");
        String end = marker.replace("{mark}", "END");
        String block = step.text("block", "content").replaceFirst("\n\\z", "");
        String text = block.isEmpty() || step.text("state").equals("absent") ? "" : begin + "\n" + block + "\n" + end;
        List<Integer> begins = where(begin::equals);
        List<Integer> ends = where(end::equals);
        if (begins.isEmpty() || ends.isEmpty()) {
            return insertion().map(at -> with(at, at, text));
        }
        return begins.size() == 1 && ends.size() == 1 && begins.get(0) < ends.get(0) && isSure(begins.get(0))
                ? Optional.of(with(begins.get(0), ends.get(0) + 1, text))
                : Optional.empty();
    }

    /** It follows only what stays within single lines, and has no group in the replacement. */
    private Optional<List<Line>> replaced(String pattern) {
        Pattern compiled = Pattern.compile(pattern, Pattern.MULTILINE);
        String other = step.text("replace");
        List<Line> all = new ArrayList<>();
        for (Line line : lines) {
            String text = compiled.matcher(line.text()).replaceAll(Matcher.quoteReplacement(other));
            all.addAll(
                    text.equals(line.text())
                            ? List.of(line)
                            : new LineEdits(step, List.of(line), number).with(0, 1, text));
        }
        boolean spansLines = Stream.of(Line.join(lines), Line.join(lines) + "\n")
                .flatMap(text -> compiled.matcher(text).results())
                .anyMatch(found -> found.group().contains("\n") || found.group().isEmpty());
        // Only Python finds the beginning of a line at the end of a file.
        boolean matchesNothing = Pattern.compile(pattern).matcher("").find();
        return other.contains("\\") || spansLines || matchesNothing ? Optional.empty() : Optional.of(all);
    }

    private Optional<Integer> insertion() {
        String before = step.text("insertbefore");
        String pattern = before.isEmpty() ? step.text("insertafter") : before;
        if (pattern.equals("BOF") && (!before.isEmpty() || step.task().module().equals("lineinfile"))) {
            return Optional.of(0);
        }
        List<Integer> found = pattern.matches("|EOF") ? List.of() : where(finding(pattern));
        if (found.isEmpty()) {
            return Optional.of(lines.size());
        }
        int last = found.getLast();
        return Optional.of(before.isEmpty() ? last + 1 : last).filter(any -> isSure(last));
    }

    /** Whether the line is there whenever the task runs. */
    private boolean isSure(int index) {
        return step.conditions().containsAll(lines.get(index).conditions());
    }

    private List<Integer> where(Predicate<String> test) {
        return IntStream.range(0, lines.size())
                .filter(index -> test.test(lines.get(index).text()))
                .boxed()
                .toList();
    }

    /** If the task may not run, the old lines stay beside the new ones. */
    private List<Line> with(int from, int to, String text) {
        Set<String> conditions = step.conditions();
        int own = number > 0 || lines.isEmpty()
                ? Math.max(1, number)
                : lines.get(Math.min(from, lines.size() - 1)).number();
        List<Line> all = new ArrayList<>(lines.subList(0, from));
        all.addAll(conditions.isEmpty() ? List.of() : Line.under(lines.subList(from, to), conditions));
        text.lines().forEach(line -> all.add(new Line(line, own, conditions)));
        all.addAll(lines.subList(to, lines.size()));
        return all;
    }

    /**
     * A task in one round of its loop.
     *
     * @param file the one that has the task
     * @param conditions the missing variables that decide whether it runs
     * @param ofResults those of them that are the results of other tasks
     * @param finder gets a name and a folder such as {@code templates/}
     */
    record Step(
            Task task,
            String file,
            Scope scope,
            Set<String> conditions,
            Set<String> ofResults,
            BiFunction<String, String, Optional<String>> finder) {
        JsonNode value(String... names) {
            return Template.filled(task.argument(names), scope);
        }

        String text(String... names) {
            return Values.print(value(names));
        }

        boolean isOn(String name) {
            return text(name).matches("(?i)true|yes");
        }
    }
}
