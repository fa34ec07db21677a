package io.nonet.reports.internal.machine;

import io.nonet.observe.Observation.Placed;
import io.nonet.observe.Observation.Promised;
import io.nonet.reports.model.ClusterOutcome;
import io.nonet.reports.model.RunReport;
import io.nonet.reports.model.RunReport.BoundedMeasurement;
import io.nonet.reports.model.RunReport.Failure;
import io.nonet.reports.model.internal.RunTitle;
import io.nonet.reports.model.internal.Words;
import io.nonet.reports.summary.internal.Narrative;
import io.nonet.support.internal.VisibleText;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes runs in Markdown, for the summary of a CI job. Text from the cluster is escaped, so it can't become markup or control a
 * terminal.
 */
public final class Markdown {
    /** Enough for its changes. */
    public static final int LINES_OF_A_PROBLEM = 80;

    private static final int MAX_LINES = 12;
    private static final Pattern FENCE = Pattern.compile("`+");

    private Markdown() {}

    /** Writes one run: verdict, events, command to repeat it, failures, measurements with a limit, and checks that held. */
    public static String write(RunReport run) {
        StringBuilder out = new StringBuilder();
        out.append("## " + icon(run) + " " + run.ending().word() + " – " + text(run.title()) + "\n\n");
        body(run, out);
        differences(List.of(run), out);
        return out.toString();
    }

    /** Writes a table of several runs, unreadable and failed ones first, and then each run that did not pass in full. */
    public static String write(List<RunReport> runs, List<UnreadableRun> unreadable) {
        StringBuilder out = new StringBuilder();
        out.append("## nonet: " + RunReport.verdicts(runs)
                + (unreadable.isEmpty() ? "" : ", " + unreadable.size() + " cannot be read") + "\n\n");
        String providers = RunReport.providers(runs);
        out.append(providers.isEmpty() ? "" : text(providers) + "\n\n");
        out.append("| | run | took | checks | why |\n|---|---|---:|---:|---|\n");
        for (UnreadableRun run : unreadable) {
            String problem = run.problem().strip().lines().findFirst().orElse("");
            out.append("| ⚠️ " + UnreadableRun.WORD + " | " + text(RunTitle.title(run.name(), Optional.empty()))
                    + " | | | " + text(problem) + " |\n");
        }
        List<RunReport> worstFirst = runs.stream().sorted(RunReport.WORST_FIRST).toList();
        for (RunReport run : worstFirst) {
            String verdict = icon(run) + " " + run.ending().word();
            String checks = run.passedChecks().size() + " of " + run.checks().size()
                    + (run.leftOut().results() > 0 ? " kept in the report" : "");
            String why = text(Narrative.of(run).remark());
            out.append(row(verdict, text(run.title()), Words.seconds(run.endNanos()), checks, why));
        }
        out.append("\n");
        runs.stream()
                .filter(RunReport::passed)
                .flatMap(run -> run.differences().stream())
                .distinct()
                .forEach(difference -> out.append(text(Words.describe(difference)) + "\n\n"));
        for (RunReport run : worstFirst) {
            if (!run.passed()) {
                out.append("### " + text(run.title()) + "\n\n");
                body(run, out);
            } else {
                problems(run, out);
            }
        }
        differences(runs, out);
        return out.toString();
    }

    private static void body(RunReport run, StringBuilder out) {
        Narrative narrative = Narrative.of(run);
        out.append("**" + text(narrative.outcome()) + "**\n\n");
        if (!narrative.caveat().isEmpty()) {
            out.append(text(narrative.caveat()) + "\n\n");
        }
        outcome(run, out);
        problems(run, out);
        for (String sentence : narrative.story()) {
            out.append("- " + text(sentence) + "\n");
        }
        out.append((narrative.story().isEmpty() ? "" : "\n") + "Took " + Words.seconds(run.endNanos())
                + run.started().seed().map(seed -> ", seed " + seed).orElse("")
                + run.started().versions().entrySet().stream()
                        .map(version -> ", " + text(version.getKey() + " " + version.getValue()))
                        .collect(Collectors.joining())
                + run.placed()
                        .flatMap(Placed::like)
                        .map(folder -> ", agents like " + text(folder))
                        .orElse("")
                + (run.ending().byHand() ? ". Launched with: " : ". Run it again: ")
                + code(run.started().command()) + "\n\n");
        table(
                out,
                "| time | at | command | result |\n|---|---:|---|---|\n",
                run.commands().stream()
                        .map(command -> row(
                                Words.timeOfDay(run.started().startedAt(), command.fromNanos()),
                                Words.seconds(command.fromNanos()),
                                text(command.line()),
                                command.result()))
                        .toList());
        for (Failure failure : run.failures()) {
            out.append("**" + text(failure.what()) + "** (at " + Words.seconds(failure.nanos()) + ", "
                    + Words.timeOfDay(run.started().startedAt(), failure.nanos()) + ")\n\n");
            if (!failure.why().isBlank()) {
                out.append(block(failure.why().strip(), MAX_LINES));
            }
        }
        table(
                out,
                "| figure | measured | limit | how the limit is calculated |\n|---|---|---|---|\n",
                run.boundedMeasurements().stream().map(Markdown::row).toList());
        table(
                out,
                "| mode | disturbance | must hold | held | clients saw |\n|---|---|---|---|---|\n",
                run.promises().stream().map(Markdown::row).toList());
        folded(
                out,
                "Checks that held",
                run.passedChecks().stream()
                        .map(check -> Words.name(check.last()))
                        .toList());
    }

    /** Ends with the heading for the story. */
    private static void outcome(RunReport run, StringBuilder out) {
        ClusterOutcome outcome = run.outcome();
        if (outcome.events().isEmpty() && outcome.gaps().isEmpty()) {
            return;
        }
        out.append("What the cluster did:\n\n");
        for (ClusterOutcome.Event event : outcome.events()) {
            out.append("- " + text(Narrative.dated(run, event.fromNanos(), event.text())) + "\n");
            if (!event.lines().isEmpty()) {
                out.append(block(String.join("\n", event.lines()), event.lines().size())
                        .stripTrailing()
                        .indent(2));
            }
        }
        outcome.gaps().forEach(gap -> out.append("- " + text(gap) + "\n"));
        out.append("\nWhat was done to it:\n\n");
    }

    private static void problems(RunReport run, StringBuilder out) {
        Narrative.problems(run).forEach(problem -> out.append(block(problem, LINES_OF_A_PROBLEM)));
    }

    private static void differences(List<RunReport> runs, StringBuilder out) {
        folded(
                out,
                "Differences from a stock install",
                runs.stream()
                        .flatMap(run -> run.placed().stream())
                        .flatMap(placed -> Words.differences(placed).stream())
                        .distinct()
                        .toList());
    }

    private static void folded(StringBuilder out, String title, List<String> items) {
        if (!items.isEmpty()) {
            out.append("<details><summary>" + title + ": " + items.size() + "</summary>\n\n");
            items.forEach(item -> out.append("- " + text(item) + "\n"));
            out.append("\n</details>\n\n");
        }
    }

    private static void table(StringBuilder out, String head, List<String> rows) {
        if (!rows.isEmpty()) {
            out.append(head + String.join("", rows) + "\n");
        }
    }

    private static String row(BoundedMeasurement figure) {
        String name = text(Words.name(figure.measured().name()));
        String amount = text(Words.amount(figure.measured()));
        String over = figure.withinBound() ? "" : " **over**";
        String formula = text(figure.bound().formula());
        return row(name, amount + over, text(Words.limit(figure.bound())), formula);
    }

    private static String row(Promised promise) {
        String held = promise.held() ? "yes" : "**no**";
        return row(text(promise.mode()), text(promise.disturbance()), text(promise.must()), held, text(promise.saw()));
    }

    private static String row(String... cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }

    /** Escapes untrusted text: it has no markup, mentions or line breaks. */
    public static String text(String untrusted) {
        return VisibleText.of(untrusted.replaceAll("\\s|\\R", " "))
                .replaceAll("\\p{javaWhitespace}", " ")
                .replaceAll("[\\\\`*_{}\\[\\]()#+!|~]", "\\\\$0")
                .replace("&", "&#38;")
                .replace("<", "&#60;")
                .replace(">", "&#62;")
                .replace("@", "&#64;");
    }

    /** Untrusted text as code, in more backticks than it contains in a row. */
    public static String code(String untrusted) {
        String line = VisibleText.of(untrusted.replaceAll("\\s|\\R", " "));
        String fence = fence(line, 1);
        return fence + " " + line + " " + fence;
    }

    public static String block(String untrusted, int mostLines) {
        String fence = fence(untrusted, 3);
        long more = untrusted.lines().count() - mostLines;
        String end = more > 0 ? "\n… and " + more + (more == 1 ? " more line\n" : " more lines\n") : "\n";
        return untrusted
                .lines()
                .limit(mostLines)
                .map(line -> VisibleText.of(line.replace('\t', ' ')))
                .collect(Collectors.joining("\n", fence + "\n", end + fence + "\n\n"));
    }

    private static String fence(String text, int minLength) {
        int longest = FENCE.matcher(text)
                .results()
                .mapToInt(found -> found.group().length())
                .max()
                .orElse(0);
        return "`".repeat(Math.max(minLength, longest + 1));
    }

    private static String icon(RunReport run) {
        return switch (run.ending().word()) {
            case "passed" -> "✅";
            case "failed" -> "❌";
            case RunReport.Ending.RECORDED -> "📝";
            default -> "⚠️";
        };
    }
}
