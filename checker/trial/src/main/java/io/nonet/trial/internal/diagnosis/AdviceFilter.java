package io.nonet.trial.internal.diagnosis;

import io.nonet.observe.Advice;
import io.nonet.observe.Advice.Edit;
import io.nonet.observe.Diagnosis.Severity;
import io.nonet.observe.Observation.JobTried;
import io.nonet.trial.internal.finding.AdviceKind;
import io.nonet.trial.internal.finding.FindingType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * Withdraws the suggested changes of a job file that contradict other results of the same trial. Each disturbance is judged by itself, so
 * one may suggest a second instance before another finds that the job keeps local data.
 *
 * <p>A group that has data gets no second instance and no canary, a task that keeps crashing gets no quicker restart, and of two values for
 * one setting only the larger stays.
 */
public final class AdviceFilter {
    /** These shorten the downtime of a single instance, and are of no use beside a second. */
    private static final Set<AdviceKind> TIMERS = Set.of(
            AdviceKind.QUICK_RESTART,
            AdviceKind.QUICK_RESCHEDULE,
            AdviceKind.CHECK_INTERVAL,
            AdviceKind.NO_SHUTDOWN_DELAY);

    private static final Set<AdviceKind> TWO_AT_ONCE =
            Set.of(AdviceKind.SECOND_INSTANCE, AdviceKind.CANARY, AdviceKind.CANARY_UPDATE);
    private static final Set<AdviceKind> STORAGE =
            Set.of(AdviceKind.HOST_VOLUME, AdviceKind.ALLOCATION_MOUNT, AdviceKind.EPHEMERAL_DISK, AdviceKind.HOSTNAME);

    /** Restarts that come sooner or more often make these worse. */
    private static final List<FindingType> CRASHES = List.of(
            FindingType.RESTART_LOOP, FindingType.CANNOT_RESTART, FindingType.OUT_OF_MEMORY, FindingType.NOT_RESTARTED);

    /** Each sees only the advice that those before it have left. */
    private static final List<Withdrawal> WITHDRAWALS = List.of(
            AdviceFilter::doublesAnInstanceWithData,
            AdviceFilter::hastensACrash,
            givesWay(TWO_AT_ONCE, STORAGE),
            givesWay(Set.of(AdviceKind.ALLOCATION_MOUNT, AdviceKind.EPHEMERAL_DISK), Set.of(AdviceKind.HOST_VOLUME)),
            givesWay(Set.of(AdviceKind.NO_SHUTDOWN_DELAY), TWO_AT_ONCE),
            AdviceFilter::hidesACause,
            AdviceFilter::isNeedlessTimer);

    private interface Withdrawal {
        /**
         * @param result the one that has the advice
         * @param ofJob all results of its job
         */
        boolean applies(Advice advice, JobTried result, List<JobTried> ofJob);
    }

    private AdviceFilter() {}

    /** Returns the results with only the advice that is not withdrawn. Safe to repeat. */
    static List<JobTried> in(List<JobTried> tried) {
        List<JobTried> left = tried;
        for (Withdrawal rule : WITHDRAWALS) {
            left = without(rule, left);
        }
        return withLargestValues(left);
    }

    private static List<JobTried> without(Withdrawal rule, List<JobTried> tried) {
        List<JobTried> left = new ArrayList<>();
        for (JobTried result : tried) {
            List<JobTried> ofJob = ofSameJob(result, tried);
            left.add(withAdvice(
                    result,
                    result.advice().stream()
                            .filter(advice -> !rule.applies(advice, result, ofJob))
                            .toList()));
        }
        return left;
    }

    private static boolean doublesAnInstanceWithData(Advice advice, JobTried result, List<JobTried> ofJob) {
        return AdviceKind.isAny(advice, TWO_AT_ONCE)
                && ofJob.stream()
                        .flatMap(Occurrence::singles)
                        .anyMatch(single ->
                                single.withData().isPresent() && advice.group().equals(Optional.of(single.group())));
    }

    private static boolean hastensACrash(Advice advice, JobTried result, List<JobTried> ofJob) {
        return AdviceKind.QUICK_RESTART.matches(advice)
                && CRASHES.stream().anyMatch(type -> ofJob.stream().anyMatch(type::isIn));
    }

    /** Within one group. */
    private static Withdrawal givesWay(Set<AdviceKind> weaker, Set<AdviceKind> stronger) {
        return (advice, result, ofJob) -> AdviceKind.isAny(advice, weaker)
                && all(ofJob)
                        .anyMatch(other -> AdviceKind.isAny(other, stronger)
                                && other.group().equals(advice.group()));
    }

    /** If the downtime of a single instance has a cause that can be fixed, less of it would only hide that. */
    private static boolean hidesACause(Advice advice, JobTried result, List<JobTried> ofJob) {
        return AdviceKind.isAny(advice, ResultParts.SHORTEN_DOWNTIME)
                && FindingType.SINGLE_DOWNTIME.isIn(result)
                && ResultParts.of(result, any -> true).stream()
                        .anyMatch(part -> part.severity() == Severity.AVOIDABLE_OUTAGE
                                && !part.causes().isEmpty()
                                && part.advice().contains(advice));
    }

    /** A user who limits the downtime of a single instance needs the timers, and such a result lacks this note. */
    private static boolean isNeedlessTimer(Advice advice, JobTried result, List<JobTried> ofJob) {
        return FindingType.SINGLE_DOWNTIME.isIn(result)
                && givesWay(TIMERS, Set.of(AdviceKind.SECOND_INSTANCE)).applies(advice, result, ofJob);
    }

    /** Of several values for a delay or a limit, only the largest helps in all rounds. */
    private static List<JobTried> withLargestValues(List<JobTried> tried) {
        List<JobTried> results = new ArrayList<>();
        for (JobTried result : tried) {
            List<JobTried> ofJob = ofSameJob(result, tried);
            results.add(withAdvice(
                    result,
                    result.advice().stream()
                            .map(advice -> largest(advice, ofJob))
                            .distinct()
                            .toList()));
        }
        return results;
    }

    private static Advice largest(Advice advice, List<JobTried> ofJob) {
        return all(ofJob)
                .filter(other -> differOnlyInValues(advice, other))
                .reduce(
                        advice,
                        BinaryOperator.maxBy(Comparator.comparingLong(
                                one -> one.edit().flatMap(Edit::value).orElse(0L))));
    }

    /** Whether the two differ at most in their numbers, so that one would overwrite the other. */
    public static boolean differOnlyInValues(Advice one, Advice other) {
        return one.lines().equals(other.lines())
                || (setting(one).isPresent() && setting(one).equals(setting(other)));
    }

    /** What gets its value; empty if it has none. */
    private static Optional<List<?>> setting(Advice advice) {
        return advice.edit()
                .filter(edit -> edit.value().isPresent())
                .map(edit -> List.of(advice.stanza(), edit.group(), edit.targets()));
    }

    private static Stream<Advice> all(List<JobTried> results) {
        return results.stream().flatMap(result -> result.advice().stream());
    }

    private static List<JobTried> ofSameJob(JobTried result, List<JobTried> tried) {
        return tried.stream()
                .filter(other -> Occurrence.job(other).equals(Occurrence.job(result)))
                .toList();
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
