package io.nonet.cli.internal.trial;

import io.nonet.observe.Advice;
import io.nonet.observe.Diagnosis;
import io.nonet.observe.Diagnosis.Problem;
import io.nonet.observe.Diagnosis.Severity;
import io.nonet.observe.Finding;
import io.nonet.observe.Location;
import io.nonet.reports.model.internal.ProblemWords;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Writes for each problem that {@code nonet try} has found what happened, why, and what to change. No change is told twice. For one use. */
final class ProblemText {
    /** Beyond these a problem gets only its title, unless the result is verbose. */
    private static final int MOST_LINES = 26;

    private final UnaryOperator<String> shown;
    private final boolean isVerbose;
    private final Set<List<String>> told = new HashSet<>();

    /** @param shown the name of a job file for the user */
    public ProblemText(UnaryOperator<String> shown, boolean isVerbose) {

        this.shown = shown;
        this.isVerbose = isVerbose;
    }

    /** Returns the lines, with the advice for the jobs that have survived at the end. */
    public List<String> lines(Diagnosis diagnosis) {
        List<Problem> problems = diagnosis.problems();
        List<String> lines = new ArrayList<>();
        boolean hasRoom = true;
        for (int i = 0; i < problems.size(); i++) {
            Problem problem = problems.get(i);
            List<String> details = details(problem);
            boolean isMinor = problem.severity().isInherent()
                    && !problems.get(0).severity().isInherent();
            if (hasRoom) {
                lines.add("");
            }
            hasRoom &= isVerbose || i == 0 || (!isMinor && lines.size() + details.size() <= MOST_LINES);
            lines.addAll(Paragraphs.wrap((i + 1) + ". " + ProblemWords.heading(problem, shown), 0));
            lines.addAll(hasRoom ? details : List.of());
        }

        if (isVerbose || problems.stream().allMatch(problem -> problem.severity() == Severity.DATA_AT_RISK)) {
            for (Advice change : diagnosis.otherChanges()) {
                lines.add("");
                lines.addAll(change(
                        change, change.location().map(Location::file).map(shown).orElse("the job file"), 0));
            }
        }
        return lines;
    }

    private List<String> details(Problem problem) {
        List<String> changes = new ArrayList<>();
        for (Advice change : problem.changes()) {
            if (told.add(List.of(problem.subject().job(), change.lines()))) {
                changes.addAll(change(change, shown.apply(problem.file()), 2));
            }
        }
        List<String> texts = new ArrayList<>(whatHappened(problem));
        ProblemWords.why(problem).ifPresent(text -> texts.add("Why: " + text));
        if (problem.remedy().isPresent()) {
            texts.add("Fix: " + problem.remedy().get());
        } else if (changes.isEmpty() && !problem.changes().isEmpty()) {
            texts.add("Fix: Make the change above.");
        }
        List<String> lines = new ArrayList<>();
        texts.forEach(text -> lines.addAll(Paragraphs.wrap(text)));
        lines.addAll(changes);
        more(problem).forEach(text -> lines.addAll(Paragraphs.wrap("Also: " + text)));
        ProblemWords.log(problem).ifPresent(log -> lines.add("  " + log));
        return lines;
    }

    private List<String> whatHappened(Problem problem) {
        if (!isVerbose || problem.severity() == Severity.DATA_AT_RISK) {
            return List.of(ProblemWords.whatHappened(problem));
        }
        return problem.evidence().stream()
                .flatMap(seen ->
                        seen.findings().stream().map(finding -> "In " + seen.disturbance() + ": " + finding.text()))
                .toList();
    }

    private List<String> more(Problem problem) {
        if (!isVerbose) {
            return ProblemWords.more(problem);
        }
        return Stream.concat(
                        problem.causes().stream(), problem.evidence().stream().flatMap(seen -> seen.details().stream()))
                .map(Finding::text)
                .distinct()
                .skip(Math.min(1, problem.causes().size()))
                .toList();
    }

    private static List<String> change(Advice change, String file, int indent) {
        List<String> lines = new ArrayList<>(Paragraphs.wrap(ProblemWords.heading(change, file), indent));
        ProblemWords.lines(change).indent(indent + 4).lines().forEach(line -> lines.add(line.stripTrailing()));
        return lines;
    }
}
