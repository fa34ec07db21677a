package io.nonet.trial.internal.fix;

import io.nonet.jobs.internal.edit.NotEditableException;
import io.nonet.observe.Advice;
import io.nonet.observe.Diagnosis.Evidence;
import io.nonet.observe.Diagnosis.Problem;
import io.nonet.observe.Diagnosis.Severity;
import io.nonet.scenarios.trial.TrialResult;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.fix.FoundChanges.Decision;
import io.nonet.trial.internal.fix.FoundChanges.Fate;
import io.nonet.trial.internal.run.TrialOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds the changes of job files with which jobs start at all, for {@code nonet try --fix}. One mistake may hide the next, so it adds
 * changes until they do.
 *
 * @param trial of the files with some changes
 */
record StartFix(JobCopies copies, Function<List<Change>, TrialOutcome> trial) {
    private static final int MOST_TRIALS = 4;

    /** It has a last trial only if the jobs have started with changes. */
    FoundChanges search(TrialOutcome first) {
        List<Change> changes = new ArrayList<>();
        List<Decision> decisions = new ArrayList<>();
        TrialOutcome last = first;
        for (int i = 0; i < MOST_TRIALS && addAdvice(last, changes, decisions); i++) {
            last = trial.apply(List.copyOf(changes));
        }
        if (!changes.isEmpty() && hasStarted(last)) {
            String proof = changes.size() == 1
                    ? "The job starts with it, and did not without it."
                    : "The job starts with these %d changes together, and did not without them."
                            .formatted(changes.size());
            changes.forEach(change -> decisions.add(new Decision(change, Fate.KEPT, proof)));
            return new FoundChanges(decisions, Optional.of(last));
        }
        String reason =
                "The job was not seen to start with it either. " + last.result().reason();
        changes.forEach(change -> decisions.add(new Decision(change, Fate.DROPPED, reason)));
        return new FoundChanges(decisions, Optional.empty());
    }

    /** Returns whether the trial has advised a change that is new, and can be written. */
    private boolean addAdvice(TrialOutcome outcome, List<Change> changes, List<Decision> refused) {
        boolean hasAdded = false;
        for (Problem problem : failedStarts(outcome)) {
            for (Advice advice : problem.changes()) {
                Change change = new Change(
                        copies.fileOf(problem.file(), problem.subject().job()), advice, Set.of(Evidence.START));
                if (Stream.concat(changes.stream(), refused.stream().map(Decision::change))
                        .anyMatch(change::hasLinesOf)) {
                    continue;
                }
                try {
                    var _ = copies.with(List.of(change));
                    changes.removeIf(change::competesWith);
                    changes.add(change);
                    hasAdded = true;
                } catch (NotEditableException e) {
                    refused.add(new Decision(change, Fate.NOT_TRIED, String.valueOf(e.getMessage())));
                }
            }
        }
        return hasAdded;
    }

    private static List<Problem> failedStarts(TrialOutcome outcome) {
        return outcome.diagnosis().problems().stream()
                .filter(problem -> problem.severity() == Severity.DOES_NOT_START)
                .toList();
    }

    private static boolean hasStarted(TrialOutcome outcome) {
        TrialResult result = outcome.result();
        return failedStarts(outcome).isEmpty()
                && (result.survived()
                        || result.otherFindings().stream()
                                .anyMatch(one -> FindingType.WORK_TOO_SHORT.matches(one)
                                        || FindingType.gravityOf(one) == FindingType.Gravity.GAP)
                        || !result.disturbances().stream().allMatch(FindingType.SKIPPED::isIn));
    }
}
