package io.nonet.cli.trial;

import io.nonet.cli.command.Table;
import io.nonet.cli.command.Terminal;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Advice;
import io.nonet.observe.Observation.JobTried.Details;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.Verdict;
import io.nonet.observe.internal.FindingType;
import io.nonet.observe.internal.FindingType.Gravity;
import io.nonet.reports.html.Survival;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells of each failure what happened, why, and what to change. Failures that have the same cause or the same advice share a paragraph,
 * and no cause or change is told twice. For one use.
 */
final class FailureText {
    private final List<JobTried> tried;
    private final UnaryOperator<String> shown;
    private final boolean isVerbose;
    private final List<String> lines = new ArrayList<>();
    private final Set<List<?>> told = new HashSet<>();

    /** @param shown the name of a job file for the user */
    FailureText(List<JobTried> tried, UnaryOperator<String> shown, boolean isVerbose) {
        this.tried = tried;
        this.shown = shown;
        this.isVerbose = isVerbose;
    }

    /** With the advice for the jobs that have survived at the end. */
    List<String> lines() {
        Collection<List<JobTried>> failures = tried.stream()
                .filter(one -> one.verdict() == Verdict.FAILED)
                .collect(Collectors.groupingBy(FailureText::explanation, LinkedHashMap::new, Collectors.toList()))
                .values();
        for (List<JobTried> alike : failures) {
            lines.add("");
            // The first line of the result names the only one.
            if (failures.size() > 1) {
                String labels = alike.stream().map(JobTried::disturbance).collect(Collectors.joining(", "));
                lines.addAll(Table.wrap(
                        "Job " + Survival.job(alike.get(0)) + " failed " + labels + ".", Terminal.textWidth()));
            }
            tell(alike, failures.size() > 1 ? 2 : 0);
        }
        for (JobTried one : tried) {
            for (Advice change : untold(one)) {
                lines.add("");
                tell(one, change, 0);
            }
        }
        return lines;
    }

    /** Equal for the failures that share a paragraph. */
    private static List<?> explanation(JobTried one) {
        Set<?> causes = ofKind(Finding.CAUSE, one).map(cause -> key(one, cause)).collect(Collectors.toSet());
        if (!causes.isEmpty()) {
            return List.of(causes);
        }
        return one.advice().isEmpty()
                ? List.of(
                        Survival.job(one),
                        ofKind(Finding.FAILURE, one).map(Finding::id).collect(Collectors.toSet()))
                : key(one, one.advice().get(0));
    }

    /** One type may have several reasons. Words without a number name no instance and no time, so they differ only by that. */
    private static List<?> key(JobTried one, Finding finding) {
        return List.of(
                Survival.job(one),
                finding.id(),
                finding.location(),
                finding.text().matches("\\D*") ? finding.text() : "");
    }

    /** Each round has other instances and times in its words. A verbose result tells them all. */
    private List<?> toldAs(JobTried one, Finding cause) {
        return List.of(key(one, cause), isVerbose ? cause.text() : "");
    }

    private static List<?> key(JobTried one, Advice change) {
        return List.of(Survival.job(one), change.lines());
    }

    private static Stream<Finding> ofKind(String kind, JobTried one) {
        return one.findings().stream().filter(finding -> finding.kind().equals(kind));
    }

    private void tell(List<JobTried> alike, int indent) {
        part("What happened:", labelled(alike, this::whatHappened), indent);
        List<String> why = new ArrayList<>();
        for (JobTried one : alike) {
            List<Finding> causes = ofKind(Finding.CAUSE, one)
                    .filter(cause -> !told.contains(toldAs(one, cause)))
                    .toList();
            causes.stream().map(Finding::text).distinct().forEach(why::add);
            causes.forEach(cause -> told.add(toldAs(one, cause)));
        }
        if (why.isEmpty()
                && alike.stream()
                        .anyMatch(one -> ofKind(Finding.CAUSE, one).findAny().isPresent())) {
            why.add("The cause is the same as above.");
        }
        why.addAll(labelled(alike, one -> one.findings().stream()
                .filter(finding -> FindingType.gravityOf(finding) == Gravity.CONTEXT)
                .map(Finding::text)));
        part("Why:", why, indent);
        int before = lines.size();
        alike.forEach(one -> untold(one).forEach(change -> tell(one, change, indent)));
        if (lines.size() == before) {
            part("What to do:", remedies(alike), indent);
        }
    }

    /** The gravest first. Several services may fail in the same way, of which the page has all. */
    private Stream<String> whatHappened(JobTried one) {
        Map<String, List<Finding>> byId = ofKind(Finding.FAILURE, one)
                .sorted(Comparator.comparing(FindingType::gravityOf))
                .collect(Collectors.groupingBy(
                        finding -> isVerbose || FindingType.gravityOf(finding) != Gravity.TEMPORARY
                                ? finding.text()
                                : finding.id(),
                        LinkedHashMap::new,
                        Collectors.toList()));
        Stream<String> failures = byId.values().stream()
                .map(same ->
                        same.get(0).text() + (same.size() == 1 ? "" : " (and " + (same.size() - 1) + " more like it)"));
        Stream<String> rest = one.reason().lines().filter(line -> one.findings().stream()
                .noneMatch(finding -> finding.text().contains(line)));
        return Stream.of(Survival.singles(one).stream(), failures, rest).flatMap(some -> some);
    }

    /** With their disturbances, unless all have them. */
    private static List<String> labelled(List<JobTried> alike, Function<JobTried, Stream<String>> texts) {
        String all = alike.stream().map(JobTried::disturbance).collect(Collectors.joining(", "));
        return TrialText.byText(alike, texts).entrySet().stream()
                .map(text -> (text.getValue().equals(all) ? "" : text.getValue() + ": ") + text.getKey())
                .toList();
    }

    /** For failures without new lines to change. A cause knows better than the failure what helps. */
    private List<String> remedies(List<JobTried> alike) {
        if (alike.stream().anyMatch(one -> !one.advice().isEmpty())) {
            return List.of("Make the change above.");
        }
        List<FindingType> types = alike.stream()
                .flatMap(one ->
                        ofKind(ofKind(Finding.CAUSE, one).findAny().isPresent() ? Finding.CAUSE : Finding.FAILURE, one))
                .flatMap(finding -> FindingType.of(finding.id()).stream())
                .distinct()
                .toList();
        return (types.isEmpty() ? List.of(FindingType.NOT_SURVIVED) : types)
                .stream()
                        .map(type ->
                                told.add(List.of(type)) ? FindingType.plain(type.remedy()) : "Do the same as above.")
                        .distinct()
                        .toList();
    }

    private List<Advice> untold(JobTried one) {
        return one.advice().stream()
                .filter(change -> told.add(key(one, change)))
                .toList();
    }

    private void tell(JobTried one, Advice change, int indent) {
        String file = one.details().map(Details::file).map(shown).orElse("the job file");
        String line = change.location().map(location -> ":" + location.line()).orElse("");
        part("Change " + change.stanza() + " in " + file + line + ":", List.of(change.why()), indent);
        change.lines().lines().forEach(text -> lines.add(" ".repeat(indent + 4) + text));
    }

    private void part(String heading, List<String> texts, int indent) {
        if (!texts.isEmpty()) {
            lines.add(" ".repeat(indent) + heading);
            texts.stream().flatMap(String::lines).forEach(text -> lines.addAll(Paragraphs.wrap(text, indent + 2)));
        }
    }
}
