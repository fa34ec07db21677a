package io.nonet.cli.trial;

import io.nonet.cli.trial.Problem.Occurrence;
import io.nonet.cli.trial.Problem.Severity;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Advice;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.Verdict;
import io.nonet.observe.internal.FindingType;
import io.nonet.observe.internal.FindingType.Gravity;
import io.nonet.reports.html.Survival;
import io.nonet.trial.internal.round.Findings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns the results of disturbances into problems: splits each by what has failed, and merges the parts with the same explanation. */
final class Problems {
    private static final Set<String> KEEP_DATA = Set.of("volume", "volumes", "hostname", "ephemeral_disk", "args");
    private static final Set<String> SHORTEN_DOWNTIME = Set.of("count", "restart", "reschedule", "interval");
    private static final FindingType[] LOSE_DATA = {
        FindingType.DATA_STAYS,
        FindingType.UNSAVED_WRITES,
        FindingType.SPLIT_BRAIN,
        FindingType.STALE_REPLICA,
        FindingType.VOLUME_USED_TWICE
    };

    private static final Comparator<Occurrence> WORST_FIRST = Comparator.comparing(Occurrence::severity)
            .thenComparing(one -> one.severity() != Severity.SINGLE_DOWNTIME
                    && one.causes().isEmpty()
                    && one.advice().isEmpty())
            .thenComparing(
                    one -> one.result().longestSilence().orElse(Duration.ZERO).negated());

    private Problems() {}

    /** The worst first. */
    static List<Problem> of(List<JobTried> tried) {
        List<Occurrence> all = tried.stream()
                .filter(one -> one.verdict() == Verdict.FAILED)
                .flatMap(one -> split(one).stream())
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

    private static List<Occurrence> split(JobTried result) {
        List<Finding> failures = ofKind(Finding.FAILURE, result);
        if (failures.isEmpty()) {
            failures.add(FindingType.NOT_SURVIVED.finding(result.reason()));
        }
        failures.sort(Comparator.comparing(FindingType::gravityOf).thenComparing(FindingType.FAILED_REQUESTS::matches));
        List<Finding> causes = ofKind(Finding.CAUSE, result);
        causes.removeIf(FindingType.ONLY_INSTANCE::matches);
        List<Advice> advice = new ArrayList<>(result.advice());
        List<Occurrence> parts = new ArrayList<>();

        List<Finding> losses = take(failures, one -> FindingType.gravityOf(one) == Gravity.LOSS);
        if (!losses.isEmpty()) {
            parts.add(new Occurrence(
                    result,
                    Severity.LOSES_DATA,
                    losses,
                    take(causes, one -> failures.isEmpty() || Findings.isAny(one, LOSE_DATA)),
                    take(advice, one -> failures.isEmpty() || KEEP_DATA.contains(one.stanza()))));
        }
        boolean isLasting = failures.stream().anyMatch(one -> FindingType.gravityOf(one) == Gravity.LASTING);
        List<Finding> downtime = take(failures, one -> !isLasting && causes.isEmpty() && isDowntime(one, result));
        if (!downtime.isEmpty()) {
            parts.add(new Occurrence(
                    result,
                    Severity.SINGLE_DOWNTIME,
                    downtime,
                    List.of(),
                    take(advice, one -> failures.isEmpty() || SHORTEN_DOWNTIME.contains(one.stanza()))));
        }
        if (!failures.isEmpty()) {
            // Shorter timers do not remove a cause.
            advice.removeIf(one -> !isLasting
                    && !causes.isEmpty()
                    && FindingType.SINGLE_DOWNTIME.isIn(result)
                    && SHORTEN_DOWNTIME.contains(one.stanza()));
            parts.add(new Occurrence(
                    result,
                    isLasting ? ofLasting(failures, result) : Severity.AVOIDABLE_OUTAGE,
                    failures,
                    causes,
                    advice));
        }
        return parts;
    }

    private static Severity ofLasting(List<Finding> failures, JobTried result) {
        boolean onlyHangs = failures.stream()
                .allMatch(one -> FindingType.HANGS.matches(one) || FindingType.gravityOf(one) != Gravity.LASTING);
        boolean lacksCheckRestart =
                result.advice().stream().anyMatch(one -> one.stanza().equals("check_restart"));
        return onlyHangs && lacksCheckRestart && FindingType.SINGLE_DOWNTIME.isIn(result)
                ? Severity.SINGLE_HANG
                : Severity.NEVER_RECOVERS;
    }

    private static boolean isDowntime(Finding failure, JobTried result) {
        return result.findings().stream()
                .anyMatch(note -> FindingType.SINGLE_DOWNTIME.matches(note)
                        && note.location().equals(failure.location()));
    }

    private static List<Finding> ofKind(String kind, JobTried result) {
        return result.findings().stream()
                .filter(one -> one.kind().equals(kind))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /** Removes these from a list, and returns them. */
    private static <T> List<T> take(List<T> all, Predicate<T> which) {
        List<T> taken = all.stream().filter(which).toList();
        all.removeAll(taken);
        return taken;
    }
}
