package io.nonet.observe.internal;

import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Observation.JobTried.Advice;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Removes the advice that does not fit all that a trial has found. Each round is judged by itself, so one may advise a second instance
 * before another finds data.
 */
public final class AdviceCheck {
    private static final Pattern SECOND_INSTANCE = Pattern.compile("(?m)^ *(count += 2|canary += 1)$");
    private static final Pattern STORAGE = Pattern.compile("(?m)^ *(volumes? |ephemeral_disk |hostname )");
    private static final Pattern NO_DELAY = Pattern.compile("shutdown_delay = \"0s\"");
    private static final Pattern QUICK_RESTART = Pattern.compile("restart \\{\\s+delay");
    private static final Pattern VALUE = Pattern.compile("(?<== \"?)\\d+");

    /** Advice with the second lines gives way to advice with the first for the same group. */
    private static final List<List<Pattern>> CONFLICTS = List.of(
            List.of(STORAGE, SECOND_INSTANCE),
            List.of(Pattern.compile("volume_mount \\{"), Pattern.compile("(?m)^ *(volumes |ephemeral_disk )")),
            List.of(SECOND_INSTANCE, NO_DELAY));

    /** Restarts that come sooner or more often make these worse. */
    private static final List<FindingType> CRASHES = List.of(
            FindingType.RESTART_LOOP, FindingType.CANNOT_RESTART, FindingType.OUT_OF_MEMORY, FindingType.NOT_RESTARTED);

    private AdviceCheck() {}

    /** The same results, with the advice that stands. Safe to repeat. */
    public static List<JobTried> apply(List<JobTried> tried) {
        return tried.stream()
                .map(one -> withAdvice(
                        one,
                        standing(
                                one.advice(),
                                tried.stream()
                                        .filter(other -> job(other).equals(job(one)))
                                        .toList())))
                .toList();
    }

    /** @param results all of its job */
    private static List<Advice> standing(List<Advice> own, List<JobTried> results) {
        List<Advice> all = results.stream()
                .flatMap(one -> one.advice().stream())
                .filter(one -> fits(one, results))
                .collect(Collectors.toCollection(ArrayList::new));
        for (List<Pattern> conflict : CONFLICTS) {
            List<String> groups = all.stream()
                    .filter(one -> has(one, conflict.get(0)))
                    .map(AdviceCheck::group)
                    .toList();
            all.removeIf(one -> has(one, conflict.get(1)) && groups.contains(group(one)));
        }
        return own.stream()
                .filter(all::contains)
                .map(one -> largest(one, all))
                .distinct()
                .toList();
    }

    private static boolean fits(Advice advice, List<JobTried> results) {
        if (has(advice, SECOND_INSTANCE)) {
            return results.stream()
                    .flatMap(one -> one.details().stream())
                    .flatMap(details -> details.singles().stream())
                    .noneMatch(single ->
                            single.withData().isPresent() && group(advice).contains('"' + single.group() + '"'));
        }
        return !has(advice, QUICK_RESTART)
                || results.stream().noneMatch(one -> CRASHES.stream().anyMatch(type -> type.isIn(one)));
    }

    /** Of several values for a delay or a limit, only the largest helps in all rounds. */
    private static Advice largest(Advice advice, List<Advice> all) {
        return all.stream()
                .filter(other -> differOnlyInValues(advice, other))
                .reduce(advice, BinaryOperator.maxBy(Comparator.comparing(AdviceCheck::values, Arrays::compare)));
    }

    /** Whether the two differ at most in their numbers, so that one would overwrite the other. */
    public static boolean differOnlyInValues(Advice one, Advice other) {
        return VALUE.matcher(one.lines())
                .replaceAll("")
                .equals(VALUE.matcher(other.lines()).replaceAll(""));
    }

    private static double[] values(Advice advice) {
        return VALUE.matcher(advice.lines())
                .results()
                .mapToDouble(one -> Double.parseDouble(one.group()))
                .toArray();
    }

    private static boolean has(Advice advice, Pattern lines) {
        return lines.matcher(advice.lines()).find();
    }

    private static String group(Advice advice) {
        return advice.lines().lines().findFirst().orElse("");
    }

    private static Optional<String> job(JobTried result) {
        return result.details().map(JobTried.Details::job);
    }

    private static JobTried withAdvice(JobTried one, List<Advice> advice) {
        return new JobTried(
                one.disturbance(),
                one.verdict(),
                one.reason(),
                one.requests(),
                one.failedRequests(),
                one.longestSilence(),
                one.backAfter(),
                one.leftOver(),
                advice,
                one.details());
    }
}
