package io.nonet.cli.trial;

import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Advice;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.Observation.JobTried.Location;
import io.nonet.observe.internal.FindingType;
import io.nonet.reports.html.Survival;
import io.nonet.trial.internal.round.Findings;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One thing that is wrong with a job, however many disturbances have shown it.
 *
 * @param occurrences the worst first
 */
record Problem(List<Occurrence> occurrences) {
    /** The worst first. */
    enum Severity {
        LOSES_DATA,
        NEVER_RECOVERS,
        AVOIDABLE_OUTAGE,
        /** What any single instance has. */
        SINGLE_DOWNTIME,
        /** What any single instance without a {@code check_restart} has. */
        SINGLE_HANG
    }

    /** The part of a disturbance's result that is about one problem. It has at least one failure. */
    record Occurrence(
            JobTried result, Severity severity, List<Finding> failures, List<Finding> causes, List<Advice> advice) {}

    Occurrence worst() {
        return occurrences.get(0);
    }

    Severity severity() {
        return worst().severity();
    }

    /** Whether it follows from the job's having one instance. */
    boolean isInherent() {
        return severity().compareTo(Severity.SINGLE_DOWNTIME) >= 0;
    }

    String job() {
        return Survival.job(worst().result());
    }

    List<String> disturbances() {
        return occurrences.stream()
                .map(one -> one.result().disturbance())
                .distinct()
                .toList();
    }

    /** Each once, the root causes first. */
    List<Finding> causes() {
        Map<String, Finding> distinct = new LinkedHashMap<>();
        occurrences.stream()
                .flatMap(one -> one.causes().stream())
                .forEach(cause -> distinct.putIfAbsent(gist(cause), cause));
        return distinct.values().stream()
                .sorted(Comparator.comparing(Problem::isSymptom))
                .toList();
    }

    /** Its text without the instances, counts and times, which differ from one disturbance to the next. */
    static String gist(Finding finding) {
        return finding.text().replaceAll("\\S*\\d\\S*|s\\b", "");
    }

    private static boolean isSymptom(Finding cause) {
        return Findings.isAny(cause, FindingType.TEMPLATE_RESTART, FindingType.TASK_ENDED, FindingType.NOT_RESTARTED);
    }

    List<Advice> advice() {
        return occurrences.stream().flatMap(one -> one.advice().stream()).toList();
    }

    Optional<Location> location() {
        return Stream.concat(causes().stream(), worst().failures().stream())
                .flatMap(one -> one.location().stream())
                .findFirst();
    }

    /** Whether no advised lines remove its cause. Nonet does not edit the text of a template. */
    boolean needsMoreThanLines() {
        return advice().isEmpty()
                || causes().stream()
                        .anyMatch(
                                one -> Findings.isAny(one, FindingType.UNSTABLE_TEMPLATE, FindingType.ADDRESS_IN_ENV));
    }

    /** What to do, if there are no lines to change. A cause knows that better than a failure. */
    Optional<String> remedy() {
        return Stream.concat(causes().stream(), worst().failures().stream())
                .flatMap(one -> FindingType.of(one.id()).flatMap(FindingType::specificRemedy).stream())
                .findFirst();
    }
}
