package io.nonet.trial.internal.run;

import io.nonet.observe.Finding;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.scenarios.trial.TrialResult;
import io.nonet.scenarios.workload.Substitutes;
import io.nonet.trial.internal.diagnosis.Diagnoser;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.finding.FindingType.Gravity;
import io.nonet.trial.internal.round.Findings;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Combines the results of all disturbances and jobs into the overall result of a trial. */
final class Results {
    private Results() {}

    /**
     * The result of a trial.
     *
     * @param endings why clusters ended early
     * @param notDone each thing that was asked for, and has no result
     * @param notes those of the clusters' timelines
     */
    static TrialResult of(
            List<JobTried> results,
            List<Ending> endings,
            List<Finding> notDone,
            List<Finding> notes,
            Substitutes substitutes) {
        List<String> order =
                Arrays.stream(Disturbance.values()).map(Disturbance::label).toList();
        List<JobTried> sorted = results.stream()
                .sorted(Comparator.comparingInt(one -> order.indexOf(one.disturbance())))
                .toList();
        List<Finding> gaps = gaps(sorted, notes, substitutes);
        Ending overall = overall(sorted, endings, notDone.isEmpty() && gaps.isEmpty());
        boolean hasEnded = overall.verdict() != Verdict.PASSED
                && failed(sorted).isEmpty()
                && (!endings.isEmpty() || sorted.isEmpty());
        String rest = Stream.concat(notDone.stream(), gaps.stream().filter(any -> overall.verdict() == Verdict.PASSED))
                .map(one -> "\n" + one.text())
                .collect(Collectors.joining());
        TrialResult result = new TrialResult(
                overall.verdict(),
                overall.reason() + rest + (substitutes.standIns() ? "\nStand-ins ran in place of the tasks." : ""),
                sorted,
                notes.stream()
                        .filter(note -> !gaps.contains(note))
                        .map(Finding::text)
                        .distinct()
                        .toList(),
                substitutes,
                // What was not done follows from an early end.
                hasEnded
                        ? List.of(overall.type().finding(overall.reason() + rest))
                        : Stream.concat(notDone.stream(), gaps.stream()).toList());
        return Diagnoser.complete(result, overall.problems());
    }

    /** Each once, however many disturbances have it. Data that was seen to be lost is no gap. */
    private static List<Finding> gaps(List<JobTried> results, List<Finding> notes, Substitutes substitutes) {
        List<Finding> found =
                results.stream().flatMap(one -> one.findings().stream()).toList();
        Map<List<?>, Finding> gaps = new LinkedHashMap<>();
        Stream.of(found, notes, substitutes.gaps())
                .flatMap(List::stream)
                .filter(one -> FindingType.gravityOf(one) == Gravity.GAP)
                // Jobs are measured before the cluster gets any repair.
                .filter(gap -> !FindingType.NEEDED_HELP.matches(gap))
                .filter(gap -> !Findings.isGapOfData(gap) || found.stream().noneMatch(other -> isLossIn(gap, other)))
                .forEach(gap -> gaps.putIfAbsent(
                        List.of(gap.id(), gap.subject().isPresent() ? gap.subject() : gap.text()), gap));
        return List.copyOf(gaps.values());
    }

    private static boolean isLossIn(Finding gap, Finding other) {
        Function<Finding, Optional<List<?>>> group =
                one -> one.subject().map(subject -> List.of(subject.job(), subject.group()));
        return FindingType.gravityOf(other) == Gravity.LOSS
                && group.apply(other).equals(group.apply(gap));
    }

    private static List<JobTried> failed(List<JobTried> results) {
        return results.stream().filter(one -> one.verdict() == Verdict.FAILED).toList();
    }

    static Ending overall(List<JobTried> results, List<Ending> endings, boolean isAllDone) {
        List<JobTried> failed = failed(results);
        List<JobTried> unknown =
                results.stream().filter(one -> one.verdict() != Verdict.PASSED).toList();
        if (!failed.isEmpty()) {
            return new Ending(Verdict.FAILED, "The job did not survive:" + listed(failed));
        }
        if (!endings.isEmpty()) {
            // A job that starts on one cluster and not on another is not shown to be broken.
            boolean agree = results.stream().allMatch(one -> FindingType.SKIPPED.isIn(one))
                    && endings.stream().map(Ending::verdict).distinct().count() == 1;
            Ending first = endings.get(0);
            return agree || first.verdict() == Verdict.INCONCLUSIVE
                    ? first
                    : new Ending(Verdict.INCONCLUSIVE, first.reason());
        }
        if (results.isEmpty()) {
            return new Ending(Verdict.VACUOUS, "None of the chosen disturbances applies to this job.");
        }
        if (!unknown.isEmpty() && !results.stream().allMatch(JobTried::cameBackUnchecked)) {
            return new Ending(Verdict.INCONCLUSIVE, "It is not known whether the job survives:" + listed(unknown));
        }
        return results.stream().allMatch(JobTried::cameBackUnchecked)
                ? new Ending(Verdict.INCONCLUSIVE, results.get(0).reason())
                : new Ending(
                        Verdict.PASSED,
                        isAllDone
                                ? "The job survived every disturbance."
                                : "The job survived what was tried, but not all was shown.");
    }

    private static String listed(List<JobTried> results) {
        return results.stream()
                .map(one -> "\n  - " + one.disturbance()
                        + one.details().map(details -> ", job " + details.job()).orElse("") + ": "
                        + one.reason().replace("\n", "\n    "))
                .collect(Collectors.joining());
    }
}
