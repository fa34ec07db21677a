package io.nonet.reports.model.internal;

import io.nonet.observe.Advice;
import io.nonet.observe.Advice.Edit;
import io.nonet.observe.Diagnosis.Evidence;
import io.nonet.observe.Diagnosis.Problem;
import io.nonet.observe.Diagnosis.Severity;
import io.nonet.observe.Finding;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The sentences in which all outputs tell a problem. The parameter {@code shown} gives the name of a job file for the user. */
public final class ProblemWords {
    private ProblemWords() {}

    /** The whole problem as plain text, without wrapping. The lines after its heading are indented. */
    public static String text(Problem problem, UnaryOperator<String> shown) {
        List<String> lines = new ArrayList<>(List.of(whatHappened(problem)));
        why(problem).ifPresent(cause -> lines.add("Why: " + cause));
        problem.remedy().ifPresent(remedy -> lines.add("Fix: " + remedy));
        for (Advice change : problem.changes()) {
            lines.add(heading(change, shown.apply(problem.file())));
            lines.add(lines(change).indent(4).stripTrailing());
        }
        more(problem).forEach(text -> lines.add("Also: " + text));
        log(problem).ifPresent(lines::add);
        return heading(problem, shown) + "\n"
                + String.join("\n", lines).indent(2).stripTrailing();
    }

    /** Returns a text such as {@code Job web drops requests: it runs out of memory}. */
    public static String title(Problem problem) {
        return "Job " + problem.subject().job() + " " + problem.title();
    }

    /** Returns its title, and its line in brackets. */
    public static String heading(Problem problem, UnaryOperator<String> shown) {
        return title(problem)
                + problem.location()
                        .map(at -> " (" + shown.apply(at.file()) + ":" + at.line() + ")")
                        .orElse("");
    }

    /** Returns a text such as {@code Change count in web.nomad:3, group "web": Run two instances.} */
    public static String heading(Advice change, String file) {
        return "Change " + setting(change) + " in " + file
                + change.location().map(at -> ":" + at.line()).orElse("")
                + change.group().map(group -> ", group \"" + group + "\"").orElse("") + ": " + change.why();
    }

    /** What a change is about. Some names of settings would read as plain words. */
    public static String setting(Advice change) {
        return switch (change.stanza()) {
            case "to", "static" -> "the port";
            case "update", "restart" -> "the " + change.stanza() + " block";
            default -> change.stanza();
        };
    }

    /** The lines that follow the heading of a change, which names their group. */
    public static String lines(Advice change) {
        return change.edit().map(Edit::lines).orElse(change.lines());
    }

    /** Returns its worst evidence, with the disturbances. */
    public static String whatHappened(Problem problem) {
        List<String> all = problem.disturbances();
        if (problem.severity() == Severity.SINGLE_DOWNTIME) {
            return problem.evidence().stream()
                    .map(ProblemWords::downtime)
                    .collect(Collectors.joining(", ", "Downtime: ", ""));
        } else if (problem.severity() == Severity.DATA_AT_RISK || all.contains(Evidence.START)) {
            return problem.finding().text();
        }
        String more = switch (all.size()) {
            case 1 -> "";
            case 2 -> " (also " + all.get(1) + ")";
            default -> " (and " + (all.size() - 1) + " more)";
        };
        return "In " + all.get(0) + more + ": " + problem.finding().text();
    }

    private static String downtime(Evidence seen) {
        return String.format(
                Locale.ROOT,
                "%s %.1f s",
                seen.disturbance(),
                seen.downtime().orElse(Duration.ZERO).toMillis() / 1e3);
    }

    /** Returns its first cause. */
    public static Optional<String> why(Problem problem) {
        return problem.causes().stream().map(Finding::text).findFirst();
    }

    /** Returns the problem's other causes. If these and its changes leave it unexplained, the notes that may help. */
    public static List<String> more(Problem problem) {
        boolean needsNotes = problem.changes().isEmpty()
                && problem.causes().stream().allMatch(finding -> finding.is("only-instance"));
        Stream<Finding> notes =
                problem.evidence().get(0).details().stream().filter(note -> needsNotes && !note.is("retry"));
        return Stream.concat(problem.causes().stream(), notes)
                .map(Finding::text)
                .distinct()
                .skip(Math.min(1, problem.causes().size()))
                .toList();
    }

    /** The line that names the file with the task's output. */
    public static Optional<String> log(Problem problem) {
        return problem.evidence().get(0).log().map("Log: "::concat);
    }
}
