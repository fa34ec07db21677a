package io.nonet.trial.internal.verdict;

import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.internal.FindingType;
import io.nonet.trial.internal.round.CheckRecord;
import io.nonet.trial.internal.round.CheckRecord.Run;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.GroupRecord;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Limits;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.RoundRecord;
import io.nonet.trial.internal.round.Trait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Judges the runs of the user's check. */
public final class CheckJudge {
    private CheckJudge() {}

    /** What the check found in a round; nothing without one. */
    public static List<Finding> findings(RoundRecord round) {
        return round.check().map(runs -> findings(round, runs)).orElse(List.of());
    }

    private static List<Finding> findings(RoundRecord round, CheckRecord runs) {
        if (round.impact().kind() == Kind.OUTAGE) {
            return afterOutage(runs);
        }
        boolean mayFail = mayFail(
                round.impact(),
                round.acceptedLimits(),
                round.groups().stream().map(GroupRecord::group).toList());
        return runs.lastError()
                .filter(any -> round.impact().has(Trait.MAKES_UP_VALUES))
                .map(error -> List.of(FindingType.NOT_SHOWN.finding(
                        "Your check fails with the value that Nonet made up, which may be right: " + error)))
                .orElseGet(() -> judge(runs.during(), runs.after(), mayFail, round.acceptedLimits()));
    }

    /** Whether the check may fail for as long as an outage may last. */
    public static boolean mayFail(Impact impact, Limits limits, List<Group> groups) {
        return impact.kind() != Kind.GRACEFUL
                || (limits.maxOutage().isPresent() && groups.stream().anyMatch(group -> group.count() == 1));
    }

    /** For a disturbance during which the check may have failed for any time. */
    private static List<Finding> afterOutage(CheckRecord runs) {
        List<Finding> findings = new ArrayList<>();
        long failed =
                runs.during().stream().filter(run -> run.error().isPresent()).count();
        if (failed > 0) {
            findings.add(FindingType.CHECK_FAILED.excused(
                    "your check failed in " + failed + " of " + runs.during().size()
                            + " runs before the jobs were back",
                    Optional.empty()));
        }
        findings.addAll(judge(List.of(), runs.after(), true, Limits.DEFAULT));
        return findings;
    }

    public static List<Finding> judge(List<Run> during, List<Run> after, boolean mayFail, Limits limits) {
        List<Finding> findings = new ArrayList<>();
        Optional<String> atLast = after.get(after.size() - 1).error();
        atLast.ifPresent(error ->
                findings.add(FindingType.CHECK_FAILED.finding("your check failed after the disturbance: " + error)));
        List<Run> all = Stream.concat(during.stream(), atLast.isEmpty() ? after.stream() : Stream.empty())
                .toList();
        List<String> errors = all.stream().flatMap(run -> run.error().stream()).toList();
        if (errors.isEmpty()) {
            return findings;
        }
        Duration longest = longestFailure(all);
        boolean neverPassed = limits.maxOutage().isEmpty()
                && during.stream().allMatch(run -> run.error().isPresent());
        boolean tooLong = longest.compareTo(limits.acceptableOutage()) > 0;
        String text =
                "your check failed in %d of %d runs before the jobs were back, for %s in a row%s. The first time: %s"
                        .formatted(
                                errors.size(),
                                all.size(),
                                Phrases.seconds(longest),
                                mayFail && tooLong ? limits.tooLong() : "",
                                errors.get(0));
        findings.add(
                !mayFail || neverPassed || tooLong
                        ? FindingType.CHECK_FAILED.finding(text, longest)
                        : FindingType.CHECK_FAILED.excused(text, Optional.of(longest)));
        return findings;
    }

    /** The longest time from the start of a run that failed to that of the last one in a row. A run may take long to give up. */
    private static Duration longestFailure(List<Run> runs) {
        return Duration.ofNanos(IntStream.range(0, runs.size())
                .mapToLong(i -> CheckRecord.failingSince(runs.subList(0, i + 1))
                        .map(since -> runs.get(i).start() - since)
                        .orElse(0L))
                .max()
                .orElse(0));
    }
}
