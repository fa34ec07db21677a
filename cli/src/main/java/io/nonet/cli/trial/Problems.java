package io.nonet.cli.trial;

import io.nonet.cli.trial.Problem.Occurrence;
import io.nonet.cli.trial.Problem.Severity;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Advice;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.Verdict;
import io.nonet.reports.html.Survival;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** Turns the results of disturbances into problems: splits each by what has failed, and merges the parts with the same explanation. */
final class Problems {
    private static final Comparator<Occurrence> WORST_FIRST = Comparator.comparing(Occurrence::severity)
            .thenComparing(one -> one.severity() != Severity.SINGLE_DOWNTIME
                    && one.causes().isEmpty()
                    && one.advice().isEmpty())
            .thenComparing(
                    one -> one.result().longestSilence().orElse(Duration.ZERO).negated());

    private Problems() {}

    /** The worst first. */
    static List<Problem> of(List<JobTried> tried) {
        return of(tried, (result, failure) -> true);
    }

    /** The same for some of the failures. */
    static List<Problem> of(List<JobTried> tried, BiPredicate<JobTried, Finding> counts) {
        List<Occurrence> all = tried.stream()
                .filter(one -> one.verdict() == Verdict.FAILED)
                .flatMap(one -> new ResultParts(one, failure -> counts.test(one, failure)).split().stream())
                .sorted(WORST_FIRST)
                .toList();
        List<List<Occurrence>> problems = new ArrayList<>();
        for (Occurrence one : all) {
            problems.stream()
                    .filter(some -> some.stream().anyMatch(other -> areAlike(one, other)))
                    .findFirst()
                    .ifPresentOrElse(some -> some.add(one), () -> problems.add(new ArrayList<>(List.of(one))));
        }
        return problems.stream().map(Problem::new).toList();
    }

    private static boolean areAlike(Occurrence one, Occurrence other) {
        return Survival.job(one.result()).equals(Survival.job(other.result()))
                && !Collections.disjoint(explanations(one), explanations(other));
    }

    private static List<?> explanations(Occurrence one) {
        Finding failure = one.failures().get(0);
        if (one.severity() == Severity.SINGLE_DOWNTIME) {
            return List.of(one.severity());
        } else if (one.severity() == Severity.LOSES_DATA) {
            return List.of(List.of(one.severity(), failure.location()));
        } else if (!one.causes().isEmpty()) {
            return one.causes().stream()
                    .flatMap(cause -> Stream.<Object>of(List.of(cause.id(), cause.location()), Problem.gist(cause)))
                    .toList();
        } else if (!one.advice().isEmpty()) {
            return one.advice().stream().map(Advice::lines).toList();
        }
        return List.of(List.of(failure.id(), failure.location()));
    }
}
