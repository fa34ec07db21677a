package io.nonet.trial.internal.fix;

import io.nonet.jobs.internal.edit.NotEditableException;
import io.nonet.observe.Observation.JobTried;
import io.nonet.observe.Verdict;
import io.nonet.scenarios.trial.Disturbance;
import io.nonet.scenarios.trial.TrialResult;
import io.nonet.scenarios.workload.JobFile;
import io.nonet.trial.internal.diagnosis.Diagnoser;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.run.Selection;
import io.nonet.trial.internal.run.TrialOutcome;
import io.nonet.trial.internal.run.TrialOutcome.End;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Caches the test results of each version of the job files for {@code nonet try --fix}. It runs a trial only for a result that is not known yet. */
final class FixTrials {
    /** An inconclusive disturbance gets one more run. */
    private static final int MOST_RUNS = 2;
    /** Consul runs a first check at a random time within its interval. A job that survives one run in three passes this in 4 %. */
    private static final int RUNS_AGAINST_LUCK = 3;

    private final Selection selection;
    private final Function<List<Change>, List<JobFile>> copies;
    private final BiFunction<List<Change>, Selection, TrialOutcome> trial;
    private final Map<List<String>, Known> byTexts = new HashMap<>();
    private final Set<List<Change>> tried = new LinkedHashSet<>();
    private volatile List<Change> best = List.of();

    private static final class Known {
        /** By disturbance and job. Of two conclusive results it has the worse. */
        final Map<List<String>, JobTried> results = new LinkedHashMap<>();
        /** The label of a disturbance, for each time that it was asked for. */
        final List<String> asked = new ArrayList<>();

        /** Why these files cannot be tried at all. */
        Optional<String> defect = Optional.empty();
        /** The last trial with all disturbances. */
        Optional<TrialOutcome> whole = Optional.empty();

        long runs(String label) {
            return asked.stream().filter(label::equals).count();
        }

        boolean hasFailed(String label) {
            return of(label).anyMatch(one -> one.verdict() == Verdict.FAILED);
        }

        boolean hasSurvived(String label) {
            return of(label).findAny().isPresent()
                    && of(label).allMatch(Improvement::isConclusive)
                    && !hasFailed(label);
        }

        private Stream<JobTried> of(String label) {
            return results.values().stream().filter(one -> one.disturbance().equals(label));
        }
    }

    /**
     * Begins with what the files did as they are.
     *
     * @param selection the user's
     * @param copies the files with some changes; throws a {@link NotEditableException} if there are none such
     */
    FixTrials(
            Selection selection,
            TrialOutcome first,
            Function<List<Change>, List<JobFile>> copies,
            BiFunction<List<Change>, Selection, TrialOutcome> trial) {
        this.selection = selection;
        this.copies = copies;
        this.trial = trial;
        note(known(List.of()), selection, first);
    }

    /** @throws NotEditableException if these changes cannot be written */
    List<String> texts(List<Change> changes) {
        return copies.apply(changes).stream().map(JobFile::hcl).toList();
    }

    private Known known(List<Change> changes) {
        try {
            return byTexts.computeIfAbsent(texts(changes), any -> new Known());
        } catch (NotEditableException e) {
            Known unwritten = new Known();
            unwritten.defect = Optional.of(String.valueOf(e.getMessage()));
            return unwritten;
        }
    }

    /** The results so far. */
    List<JobTried> results(List<Change> changes) {
        return List.copyOf(known(changes).results.values());
    }

    /** Why Nomad refuses the files with these changes, or why their jobs do not start; empty if neither was seen. */
    Optional<String> defect(List<Change> changes) {
        return known(changes).defect;
    }

    /** How the second changes fare in these disturbances, compared with the first. */
    Improvement compare(List<Change> without, List<Change> with, Set<String> disturbances) {
        complete(with, disturbances);
        if (defect(with).isPresent()) {
            return Improvement.WORSE;
        }
        complete(without, disturbances);
        return compareKnown(without, with, disturbances);
    }

    /** Compares by the results that are known, without running a trial. */
    Improvement compareKnown(List<Change> without, List<Change> with, Set<String> disturbances) {
        Known before = known(without);
        Known after = known(with);
        if (after.defect.isPresent() || before.defect.isPresent()) {
            return after.defect.isPresent() ? Improvement.WORSE : Improvement.BETTER;
        }
        return Improvement.ofAll(disturbances.stream().map(label -> {
            List<Improvement> ofJobs = after.results.entrySet().stream()
                    .filter(result -> result.getValue().disturbance().equals(label))
                    .map(result -> Optional.ofNullable(before.results.get(result.getKey()))
                            .map(old -> Improvement.of(old, result.getValue()))
                            .orElse(Improvement.UNKNOWN))
                    .toList();
            return ofJobs.isEmpty() ? Improvement.UNKNOWN : Improvement.ofAll(ofJobs.stream());
        }));
    }

    private void complete(List<Change> changes, Set<String> disturbances) {
        Known known = known(changes);
        runWhile(
                changes,
                label -> disturbances.contains(label)
                        && known.runs(label) < MOST_RUNS
                        && !known.hasFailed(label)
                        && !known.hasSurvived(label));
    }

    /** Repeats those of the disturbances that were survived, until one fails or that can hardly be luck. */
    void ruleOutLuck(List<Change> changes, Set<String> disturbances) {
        Known known = known(changes);
        Set<String> survived = disturbances.stream().filter(known::hasSurvived).collect(Collectors.toSet());
        runWhile(
                changes,
                label -> survived.contains(label)
                        && known.runs(label) < RUNS_AGAINST_LUCK
                        && survived.stream().allMatch(known::hasSurvived));
    }

    private void runWhile(List<Change> changes, Predicate<String> isOpen) {
        Known known = known(changes);
        while (known.defect.isEmpty()) {
            List<Disturbance> open = selection.all().stream()
                    .filter(one -> isOpen.test(one.label()))
                    .toList();
            if (open.isEmpty()) {
                return;
            }
            run(changes, selection.only(open::contains));
        }
    }

    /** One trial of these changes with all disturbances. It is no pass if another trial of them has failed. */
    TrialOutcome whole(List<Change> changes) {
        Known known = known(changes);
        if (known.whole.isEmpty()) {
            run(changes, selection);
        }
        TrialOutcome outcome = known.whole.orElseThrow();
        String failed = known.results.values().stream()
                .filter(one -> one.verdict() == Verdict.FAILED)
                .map(JobTried::disturbance)
                .distinct()
                .collect(Collectors.joining(", "));
        TrialResult result = outcome.result();
        List<JobTried> violations = known.results.values().stream()
                .filter(one -> FindingType.hasSafetyViolation(one)
                        && !result.disturbances().contains(one))
                .toList();
        if (!violations.isEmpty()) {
            return outcome.with(withViolations(result, violations));
        }
        if (failed.isEmpty() || !result.survived()) {
            return outcome;
        }
        String reason = "The job survived this trial, but the same files failed in an earlier one: " + failed + ".";
        return outcome.with(new TrialResult(
                Verdict.INCONCLUSIVE,
                reason,
                result.disturbances(),
                result.warnings(),
                result.substitutes(),
                List.of(FindingType.INCONCLUSIVE.finding(reason)),
                result.diagnosis()));
    }

    /** The safety violations of other trials take the place of this one's results. */
    private static TrialResult withViolations(TrialResult result, List<JobTried> violations) {
        Map<List<String>, JobTried> all = new LinkedHashMap<>();
        Stream.concat(result.disturbances().stream(), violations.stream()).forEach(one -> all.put(key(one), one));
        String reason =
                (result.survived() ? "" : result.reason() + "\n") + "The same files did not survive another trial:"
                        + violations.stream()
                                .map(one -> "\n  - " + one.disturbance() + ": " + one.reason())
                                .collect(Collectors.joining());
        return Diagnoser.complete(
                new TrialResult(
                        Verdict.FAILED,
                        reason,
                        List.copyOf(all.values()),
                        result.warnings(),
                        result.substitutes(),
                        List.of()),
                List.of());
    }

    private static List<String> key(JobTried result) {
        return List.of(result.disturbance(), Improvement.job(result));
    }

    /** The changes that have helped most so far, of which some may be needless. Any thread may ask. */
    List<Change> best() {
        return best;
    }

    private void run(List<Change> changes, Selection some) {
        note(known(changes), some, trial.apply(changes, some));
        tried.add(changes);
        // From the start each time, since a later trial may show that an earlier one was lucky.
        Set<String> all = selection.all().stream().map(Disturbance::label).collect(Collectors.toSet());
        List<Change> found = List.of();
        for (List<Change> next : tried) {
            if (compareKnown(List.of(), next, all).helps()
                    && compareKnown(found, next, all).helps()) {
                found = next;
            }
        }
        best = found;
    }

    private void note(Known known, Selection asked, TrialOutcome outcome) {
        TrialResult result = outcome.result();
        asked.all().forEach(one -> known.asked.add(one.label()));
        for (JobTried one : result.disturbances()) {
            known.results.merge(
                    key(one),
                    one,
                    (old, now) -> Improvement.isConclusive(old)
                                    && (!Improvement.isConclusive(now)
                                            || Improvement.isGraver(old, now)
                                            || (FindingType.hasSafetyViolation(old)
                                                    && !FindingType.hasSafetyViolation(now)))
                            ? old
                            : now);
        }
        boolean doesNotStart = result.verdict() == Verdict.FAILED
                && result.disturbances().stream().noneMatch(one -> one.verdict() == Verdict.FAILED);
        if (doesNotStart || outcome.end() == End.REFUSED) {
            known.defect = Optional.of(result.reason());
        }
        if (asked.all().equals(selection.all())) {
            known.whole = Optional.of(outcome);
        }
    }
}
