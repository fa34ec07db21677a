package io.nonet.trial.internal.diagnosis;

import io.nonet.observe.Advice;
import io.nonet.observe.Diagnosis;
import io.nonet.observe.Diagnosis.Problem;
import io.nonet.observe.Diagnosis.Severity;
import io.nonet.observe.Finding;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Details;
import io.nonet.observe.Subject;
import io.nonet.scenarios.trial.TrialResult;
import io.nonet.trial.internal.finding.AdviceKind;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.Findings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Groups the findings of a trial ({@code nonet try}) into a {@link Diagnosis}, the list of a job's problems. It also works while the trial
 * still runs:
 *
 * <pre>
 * results ─▶ {@link AdviceFilter} ─▶ {@link ResultParts}, {@link DataRisks} ─▶ occurrences ─▶ those that are alike ─▶ problems
 * </pre>
 */
public final class Diagnoser {
    private Diagnoser() {}

    /**
     * Returns the result with its diagnosis, and without the advice that this withdraws.
     *
     * @param ready the problems that no round has shown, such as those of a failed start
     */
    public static TrialResult complete(TrialResult result, List<Problem> ready) {
        return new TrialResult(
                result.verdict(),
                result.reason(),
                AdviceFilter.in(result.disturbances()),
                result.warnings(),
                result.substitutes(),
                result.otherFindings(),
                of(result.disturbances(), ready, (any, failure) -> true));
    }

    public static Diagnosis of(List<JobTried> tried) {
        return of(tried, List.of(), (any, failure) -> true);
    }

    /**
     * Returns the diagnosis of some of the failures.
     *
     * @param ready the problems that no round has shown. Those that several clusters have found count once
     * @param counts whether a failure is one to tell; one that the user has accepted is not
     */
    public static Diagnosis of(List<JobTried> tried, List<Problem> ready, BiPredicate<JobTried, Finding> counts) {
        List<JobTried> standing = AdviceFilter.in(tried);
        List<Occurrence> all = new ArrayList<>(DataRisks.in(standing));
        standing.forEach(result -> all.addAll(ResultParts.of(result, failure -> counts.test(result, failure))));
        all.sort(Occurrence.WORST_FIRST);

        List<Problem> problems =
                new ArrayList<>(firstOfEach(ready.stream(), problem -> List.of(problem.subject(), problem.title())));
        alike(all).forEach(occurrences -> problems.add(problem(occurrences)));
        problems.sort(Comparator.comparing(Problem::severity));
        return new Diagnosis(problems, otherChanges(standing, all));
    }

    private static List<List<Occurrence>> alike(List<Occurrence> all) {
        List<List<Occurrence>> problems = new ArrayList<>();
        for (Occurrence one : all) {
            problems.stream()
                    .filter(known -> known.stream().anyMatch(one::isLike))
                    .findFirst()
                    .ifPresentOrElse(known -> known.add(one), () -> problems.add(new ArrayList<>(List.of(one))));
        }
        return problems;
    }

    private static Problem problem(List<Occurrence> occurrences) {
        Occurrence worst = occurrences.get(0);
        List<Advice> changes = firstOfEach(occurrences.stream().flatMap(one -> one.advice().stream()), Advice::lines);
        List<Finding> causes = causes(occurrences, changes);
        // A cause knows the place and the remedy better than a failure.
        List<Finding> findings =
                Stream.concat(causes.stream(), worst.findings().stream()).toList();
        return new Problem(
                worst.severity(),
                findings.stream()
                        .flatMap(finding -> finding.subject().stream())
                        .findFirst()
                        .orElse(Subject.ofJob(Occurrence.job(worst.result()))),
                worst.result().details().map(Details::file).orElse("the job file"),
                ProblemTitle.of(worst, causes, changes),
                occurrences.stream().map(Occurrence::evidence).toList(),
                causes,
                findings.stream()
                        .flatMap(finding -> finding.location().stream())
                        .findFirst(),
                changes,
                needsMoreThan(changes, causes) ? remedy(findings).or(() -> acceptance(worst)) : Optional.empty());
    }

    private static List<Finding> causes(List<Occurrence> occurrences, List<Advice> changes) {
        if (occurrences.get(0).severity() == Severity.SINGLE_DOWNTIME) {
            // What only adds to that downtime stays among the details.
            return List.of(onlyInstance(occurrences, changes));
        }
        List<Finding> found = found(occurrences);
        Optional<String> group = occurrences.get(0).findings().get(0).subject().flatMap(Subject::group);
        return !found.isEmpty()
                ? found
                : changes.stream()
                        .sorted(Comparator.comparing(change -> !change.group().equals(group)))
                        .flatMap(change -> SettingCause.of(change).map(cause -> cause.finding(change)).stream())
                        .limit(1)
                        .toList();
    }

    /** Returns the finding about a single instance, with what speaks against a second instance, unless that is advised. */
    private static Finding onlyInstance(List<Occurrence> occurrences, List<Advice> changes) {
        Stream<String> against = occurrences.stream()
                .flatMap(one -> one.result().findings().stream())
                .filter(FindingType.NO_SECOND_INSTANCE::matches)
                .map(Finding::text)
                .limit(changes.stream().anyMatch(AdviceKind.SECOND_INSTANCE::matches) ? 0 : 1);
        return FindingType.ONLY_INSTANCE.finding(
                Stream.concat(Stream.of("Nothing answers while Nomad restarts or replaces the only instance."), against)
                        .collect(Collectors.joining(" ")));
    }

    /** Each in the words of the worst round that has it. The root causes come first. */
    private static List<Finding> found(List<Occurrence> occurrences) {
        List<Finding> causes = new ArrayList<>();
        for (Occurrence one : occurrences) {
            causes.addAll(one.causes().stream()
                    .filter(cause -> !Occurrence.isAmong(cause, causes))
                    .toList());
        }
        causes.sort(Comparator.comparing(Diagnoser::isSymptom));
        return causes;
    }

    private static boolean isSymptom(Finding cause) {
        return Findings.isAny(cause, FindingType.TEMPLATE_RESTART, FindingType.TASK_ENDED, FindingType.NOT_RESTARTED);
    }

    /** Nonet does not edit the text of a template. */
    private static boolean needsMoreThan(List<Advice> changes, List<Finding> causes) {
        return changes.isEmpty()
                || causes.stream()
                        .anyMatch(cause ->
                                Findings.isAny(cause, FindingType.UNSTABLE_TEMPLATE, FindingType.ADDRESS_IN_ENV));
    }

    private static Optional<String> remedy(List<Finding> findings) {
        return findings.stream()
                .flatMap(finding -> FindingType.of(finding.id()).flatMap(FindingType::specificRemedy).stream())
                .findFirst();
    }

    /** An outage with a cause should be fixed, and not accepted. */
    private static Optional<String> acceptance(Occurrence worst) {
        boolean isBareOutage = worst.severity() == Severity.AVOIDABLE_OUTAGE
                && worst.causes().isEmpty()
                && worst.findings().stream().allMatch(FindingType.OUTAGE::matches);
        return isBareOutage
                ? Optional.of("If an outage this long is acceptable, say so with --max-outage.")
                : Optional.empty();
    }

    private static List<Advice> otherChanges(List<JobTried> standing, List<Occurrence> occurrences) {
        Set<List<String>> known = new HashSet<>();
        occurrences.forEach(one ->
                one.advice().forEach(advice -> known.add(List.of(Occurrence.job(one.result()), advice.lines()))));
        List<Advice> others = new ArrayList<>();
        for (JobTried result : standing) {
            for (Advice advice : result.advice()) {
                if (known.add(List.of(Occurrence.job(result), advice.lines()))) {
                    others.add(advice);
                }
            }
        }
        return others;
    }

    private static <T> List<T> firstOfEach(Stream<T> all, Function<T, ?> key) {
        Map<Object, T> first = new LinkedHashMap<>();
        all.forEach(one -> first.putIfAbsent(key.apply(one), one));
        return List.copyOf(first.values());
    }
}
