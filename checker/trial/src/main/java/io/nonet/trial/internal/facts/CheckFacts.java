package io.nonet.trial.internal.facts;

import io.nonet.trial.internal.round.CheckRecord;
import io.nonet.trial.internal.round.CheckRecord.Run;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Limits;
import io.nonet.trial.internal.round.RoundRecord;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Tells whether and for how long the user's own check ({@code --check}) has failed during a disturbance.
 *
 * @param runs those before the jobs were back that count
 * @param mayFail whether these may fail for as long as an outage may last
 * @param hadMadeUpValue whether it has failed to the end with a value that Nonet made up
 */
public record CheckFacts(
        CheckRecord record,
        List<Run> runs,
        boolean mayFail,
        boolean neverPassed,
        Limits limits,
        boolean hadMadeUpValue) {
    static CheckFacts of(RoundRecord round, CheckRecord record) {
        boolean isOutage = round.impact().kind() == Kind.OUTAGE;
        Limits limits = isOutage ? Limits.DEFAULT : round.acceptedLimits();
        List<Run> during = isOutage ? List.of() : record.during();
        List<Run> after = record.lastError().isEmpty() ? record.after() : List.of();
        return new CheckFacts(
                record,
                Stream.concat(during.stream(), after.stream()).toList(),
                Tolerance.checkMayFail(round.impact(), limits, round.members().all()),
                limits.maxOutage().isEmpty() && errors(during).size() == during.size(),
                limits,
                !isOutage && after.isEmpty() && round.impact().has(DisturbanceEffect.MAKES_UP_VALUES));
    }

    public static List<String> errors(List<Run> runs) {
        return runs.stream().flatMap(run -> run.error().stream()).toList();
    }

    boolean hasFailed() {
        return !hadMadeUpValue && (record.lastError().isPresent() || hasFailedTooMuch());
    }

    public boolean hasFailedTooMuch() {
        return !errors(runs).isEmpty() && (!mayFail || neverPassed || limits.isTooLong(longestFailure()));
    }

    /** The longest time from the start of a run that failed to that of the last one in a row. A run may take long to give up. */
    public Duration longestFailure() {
        return Duration.ofNanos(IntStream.range(0, runs.size())
                .mapToLong(i -> CheckRecord.failingSince(runs.subList(0, i + 1))
                        .map(since -> runs.get(i).start() - since)
                        .orElse(0L))
                .max()
                .orElse(0));
    }
}
