package io.nonet.cli.trial;

import io.nonet.cli.trial.Problem.Occurrence;
import io.nonet.cli.trial.Problem.Severity;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Advice;
import io.nonet.observe.Observation.JobTried.Details;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.internal.FindingType;
import io.nonet.observe.internal.FindingType.Gravity;
import io.nonet.reports.html.Survival;
import io.nonet.trial.internal.round.Limits;
import io.nonet.trial.internal.round.Phrases;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells of each problem what happened, why, and what to change. No change is told twice. For one use. */
final class ProblemText {
    /** Beyond these a problem gets only its title, unless the result is verbose. */
    private static final int MOST_LINES = 26;

    private static final Pattern IN_A_GROUP = Pattern.compile("(group \".*\") \\{\n((?:(?: .*)?\n)+)}");

    private final List<JobTried> tried;
    private final UnaryOperator<String> shown;
    private final boolean isVerbose;
    private final Set<List<String>> told = new HashSet<>();

    /** @param shown the name of a job file for the user */
    ProblemText(List<JobTried> tried, UnaryOperator<String> shown, boolean isVerbose) {
        this.tried = tried;
        this.shown = shown;
        this.isVerbose = isVerbose;
    }

    /** With the advice for the jobs that have survived at the end. */
    List<String> lines(List<Problem> problems) {
        List<String> lines = new ArrayList<>();
        boolean hasRoom = true;
        for (int i = 0; i < problems.size(); i++) {
            Problem problem = problems.get(i);
            List<String> details = details(problem);
            boolean isMinor = problem.isInherent() && !problems.get(0).isInherent();
            if (hasRoom) {
                lines.add("");
            }
            hasRoom &= isVerbose || i == 0 || (!isMinor && lines.size() + details.size() <= MOST_LINES);
            String place = problem.location()
                    .map(at -> " (" + shown.apply(at.file()) + ":" + at.line() + ")")
                    .orElse("");
            lines.addAll(Paragraphs.wrap(
                    (i + 1) + ". Job " + ProblemTitle.of(problem) + place
                            + (i > 0 && problem.severity() == Severity.SINGLE_DOWNTIME
                                    ? "; --recovery accepts that"
                                    : ""),
                    0));
            lines.addAll(hasRoom ? details : List.of());
        }
        if (!isVerbose) {
            retry(problems).forEach(lines::add);
        }
        for (JobTried one : tried) {
            List<String> changes = isVerbose || problems.isEmpty() ? changes(one, one.advice(), 0) : List.of();
            lines.addAll(changes.isEmpty() ? List.of() : List.of(""));
            lines.addAll(changes);
        }
        return lines;
    }

    private List<String> details(Problem problem) {
        List<String> texts = new ArrayList<>(whatHappened(problem));
        List<String> reasons = why(problem).toList();
        reasons.stream().limit(1).forEach(text -> texts.add("Why: " + text));
        List<String> changes = changes(problem.worst().result(), advice(problem), 2);
        if (problem.needsMoreThanLines()) {
            problem.remedy().ifPresent(remedy -> texts.add("Fix: " + remedy));
        } else if (changes.isEmpty()) {
            texts.add("Fix: Make the change above.");
        }
        List<String> lines = new ArrayList<>();
        texts.forEach(text -> lines.addAll(Paragraphs.wrap(text)));
        lines.addAll(changes);
        reasons.stream().skip(1).forEach(text -> lines.addAll(Paragraphs.wrap("Also: " + text)));
        return lines;
    }

    private List<String> whatHappened(Problem problem) {
        if (isVerbose) {
            return problem.occurrences().stream()
                    .flatMap(one -> one.failures().stream()
                            .map(failure -> "In " + one.result().disturbance() + ": " + failure.text()))
                    .toList();
        }
        if (problem.severity() == Severity.SINGLE_DOWNTIME) {
            return List.of(problem.occurrences().stream()
                    .map(one -> one.result().disturbance() + " " + Phrases.seconds(SingleText.downtime(one.result())))
                    .collect(Collectors.joining(", ", "Downtime: ", "")));
        }
        List<String> all = problem.disturbances();
        String more = all.size() == 1
                ? ""
                : all.size() == 2 ? " (also " + all.get(1) + ")" : " (and " + (all.size() - 1) + " more)";
        String text = problem.worst().failures().get(0).text();
        // An outage with a cause should be fixed, and not accepted.
        return List.of("In " + all.get(0) + more + ": "
                + (problem.causes().isEmpty() ? text : text.replace(Limits.OFFER, "")));
    }

    private Stream<String> why(Problem problem) {
        if (isVerbose) {
            return problem.occurrences().stream()
                    .flatMap(one -> Stream.of(problem.causes().stream(), one.causes().stream(), context(one))
                            .flatMap(some -> some))
                    .map(Finding::text)
                    .distinct();
        }
        if (problem.causes().isEmpty() && problem.advice().isEmpty()) {
            return context(problem.worst())
                    .filter(note -> !FindingType.RETRY.matches(note)
                            && (problem.severity() != Severity.NEVER_RECOVERS || !FindingType.DOWNTIME.matches(note)))
                    .map(Finding::text);
        }
        return problem.causes().stream().map(Finding::text);
    }

    /** That callers could retry, if nothing worse has happened to the jobs than a few failed requests. */
    private static Stream<String> retry(List<Problem> problems) {
        boolean wouldDo = problems.stream()
                .allMatch(problem -> problem.causes().isEmpty()
                        && problem.severity() == Severity.AVOIDABLE_OUTAGE
                        && problem.occurrences().stream().allMatch(one -> FindingType.RETRY.isIn(one.result())));
        return problems.stream()
                .flatMap(problem -> context(problem.worst()))
                .filter(FindingType.RETRY::matches)
                .limit(wouldDo ? 1 : 0)
                .flatMap(note -> Paragraphs.wrap(note.text()).stream());
    }

    private static Stream<Finding> context(Occurrence one) {
        return one.result().findings().stream()
                .filter(note ->
                        FindingType.gravityOf(note) == Gravity.CONTEXT && one.severity() != Severity.LOSES_DATA);
    }

    /** Beside a second instance the timers of a single one no longer matter. */
    private static List<Advice> advice(Problem problem) {
        List<Advice> all = problem.advice();
        boolean getsASecond = problem.isInherent()
                && all.stream().anyMatch(one -> one.stanza().equals("count"));
        return all.stream()
                .filter(one -> !getsASecond || Set.of("count", "update").contains(one.stanza()))
                .toList();
    }

    private List<String> changes(JobTried result, List<Advice> advice, int indent) {
        return advice.stream()
                .filter(change -> told.add(List.of(Survival.job(result), change.lines())))
                .flatMap(change -> change(result, change, indent))
                .toList();
    }

    /** The group around its lines goes into the heading. */
    private Stream<String> change(JobTried result, Advice change, int indent) {
        StringBuilder place =
                new StringBuilder(result.details().map(Details::file).map(shown).orElse("the job file"));
        change.location().ifPresent(at -> place.append(":").append(at.line()));
        String text = change.lines();
        Matcher block = IN_A_GROUP.matcher(text);
        if (block.matches()) {
            place.append(", ").append(block.group(1));
            text = block.group(2).indent(-2).stripTrailing();
        }
        return Stream.concat(
                Paragraphs.wrap("Change " + change.stanza() + " in " + place + ": " + change.why(), indent).stream(),
                text.lines().map(line -> (" ".repeat(indent + 4) + line).stripTrailing()));
    }
}
