package io.nonet.trial.internal.diagnosis;

import io.nonet.observe.Advice;
import io.nonet.observe.Diagnosis.Severity;
import io.nonet.observe.Finding;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Verdict;
import io.nonet.trial.internal.finding.AdviceKind;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.finding.FindingType.Gravity;
import io.nonet.trial.internal.round.Findings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Splits the result of a failed disturbance, such as a drain, into the separate problems that it shows. Each problem takes its failures,
 * causes and advice from those that are left.
 */
final class ResultParts {
    static final Set<AdviceKind> SHORTEN_DOWNTIME = Set.of(
            AdviceKind.SECOND_INSTANCE,
            AdviceKind.CANARY_UPDATE,
            AdviceKind.SERIAL_UPDATE,
            AdviceKind.QUICK_RESTART,
            AdviceKind.QUICK_RESCHEDULE,
            AdviceKind.CHECK_INTERVAL);

    static final Set<AdviceKind> KEEP_DATA = Set.of(
            AdviceKind.HOST_VOLUME,
            AdviceKind.ALLOCATION_MOUNT,
            AdviceKind.HOSTNAME,
            AdviceKind.EPHEMERAL_DISK,
            AdviceKind.SAVE_FIRST);
    private static final FindingType[] LOSE_DATA = {
        FindingType.DATA_STAYS,
        FindingType.UNSAVED_WRITES,
        FindingType.NOTHING_MOUNTED,
        FindingType.WRONG_MOUNT,
        FindingType.MOVED_MOUNT,
        FindingType.UNSHARED_DATA,
        FindingType.SPLIT_BRAIN,
        FindingType.STALE_REPLICA,
        FindingType.VOLUME_USED_TWICE
    };

    private final JobTried result;
    private final List<Finding> failures;
    private final List<Finding> causes;
    private final List<Advice> advice;
    private final List<Occurrence> parts = new ArrayList<>();

    /**
     * None unless the result has failed.
     *
     * @param counts whether a failure is one to tell
     */
    static List<Occurrence> of(JobTried result, Predicate<Finding> counts) {
        return result.verdict() == Verdict.FAILED ? new ResultParts(result, counts).split() : List.of();
    }

    private ResultParts(JobTried result, Predicate<Finding> counts) {
        this.result = result;
        failures = ofKind(Finding.FAILURE, result);
        if (failures.isEmpty()) {
            failures.add(FindingType.NOT_SURVIVED.finding(result.reason()));
        }
        failures.removeIf(counts.negate());
        failures.sort(Comparator.comparing(FindingType::gravityOf)
                .thenComparing(ResultParts::isShortOutage)
                .thenComparing(FindingType.FAILED_REQUESTS::matches));
        causes = ofKind(Finding.CAUSE, result);
        causes.removeIf(FindingType.ONLY_INSTANCE::matches);
        advice = new ArrayList<>(result.advice());
    }

    private List<Occurrence> split() {
        boolean hasDowntime = FindingType.SINGLE_DOWNTIME.isIn(result);
        add(Severity.LOSES_DATA, one -> FindingType.gravityOf(one) == Gravity.LOSS, KEEP_DATA, LOSE_DATA);
        if (hasDowntime && FindingType.HANGS.isIn(result)) {
            boolean onlyHangs = causes.stream().allMatch(FindingType.UNWATCHED_TASK::matches);
            add(
                    Severity.SINGLE_HANG,
                    one -> FindingType.HANGS.matches(one) || (onlyHangs && isDowntime(one)),
                    Set.of(AdviceKind.CHECK_RESTART),
                    FindingType.UNWATCHED_TASK);
        }
        if (failures.stream().anyMatch(one -> FindingType.gravityOf(one) == Gravity.LASTING)
                && !FindingType.STALE_REGISTRATION.isIn(result)) {
            add(Severity.NEVER_RECOVERS, any -> true, Set.of());
        } else if (causes.stream().allMatch(this::onlyAddsToDowntime)) {
            add(Severity.SINGLE_DOWNTIME, this::isDowntime, SHORTEN_DOWNTIME);
        }
        add(Severity.AVOIDABLE_OUTAGE, any -> true, Set.of());
        return parts;
    }

    /** The part that takes the last failure also gets all causes and advice that are left. */
    private void add(Severity severity, Predicate<Finding> which, Set<AdviceKind> kinds, FindingType... ownCauses) {
        List<Finding> own = take(failures, which);
        if (!own.isEmpty()) {
            parts.add(new Occurrence(
                    result,
                    severity,
                    own,
                    take(causes, one -> failures.isEmpty() || Findings.isAny(one, ownCauses)),
                    take(advice, one -> failures.isEmpty() || AdviceKind.isAny(one, kinds))));
        }
    }

    /** Whether a gap counts as one depends on the host's speed, so the failed requests tell it better. */
    private static boolean isShortOutage(Finding failure) {
        return FindingType.OUTAGE.matches(failure)
                && failure.duration().filter(time -> time.toSeconds() < 15).isPresent();
    }

    /** A single instance that is listed a moment too early would be down for most of that time anyway. A first check would not shorten it. */
    private boolean onlyAddsToDowntime(Finding cause) {
        Duration half = Occurrence.downtime(result).orElse(Duration.ZERO).dividedBy(2);
        return FindingType.MISSING_CHECK.matches(cause)
                || (FindingType.EARLY_CHECK.matches(cause)
                        && cause.duration()
                                .filter(time -> time.compareTo(half) < 0)
                                .isPresent());
    }

    private boolean isDowntime(Finding failure) {
        return FindingType.gravityOf(failure) == Gravity.TEMPORARY
                && result.findings().stream()
                        .anyMatch(note -> FindingType.SINGLE_DOWNTIME.matches(note)
                                && note.location().equals(failure.location()));
    }

    private static List<Finding> ofKind(String kind, JobTried result) {
        return result.findings().stream()
                .filter(one -> one.kind().equals(kind))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private static <T> List<T> take(List<T> all, Predicate<T> which) {
        List<T> taken = all.stream().filter(which).toList();
        all.removeAll(taken);
        return taken;
    }
}
