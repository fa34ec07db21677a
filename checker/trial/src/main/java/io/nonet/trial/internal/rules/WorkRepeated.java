package io.nonet.trial.internal.rules;

import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.trial.internal.facts.CalmRound;
import io.nonet.trial.internal.facts.WorkFacts;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.RoundRecord;
import java.util.Optional;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: work was finished twice, or begun
 * again although nothing called for that or the file forbids it.
 */
final class WorkRepeated implements Rule<WorkFacts> {
    @Override
    public void check(WorkFacts work, Report report) {
        Group group = work.owner().group;
        boolean isForbidden = group.replacements().equals(Optional.of(0))
                && group.mainTasks().map(TaskBlock::restart).allMatch(one -> one.attempts() == 0 && one.fails());
        boolean isRepeated = work.begun() > work.count() && work.finished() >= work.count();
        if (!isRepeated || (work.finished() == work.count() && !work.isIndirect() && !isForbidden)) {
            return;
        }
        report.supersedes(WorkFinished.class);
        if (work.owner().round.checkPassed()) {
            report.add(FindingType.WORK_REPEATED.excused(work.summary() + " Your check passed.", Optional.empty()));
        } else if (work.finished() == work.count() && !isForbidden && hadTrouble(work.owner().round.record)) {
            // Then something may have crashed after all, and the file allows another attempt.
            report.add(
                    FindingType.NOT_SHOWN,
                    work.summary() + " Trouble of the host or the cluster may have interrupted it.");
        } else {
            report.add(FindingType.WORK_REPEATED, work.summary());
            report.add(FindingType.RUN_POLICY, why(work));
        }
    }

    private static boolean hadTrouble(RoundRecord round) {
        return round.troubles()
                .filter(troubles -> new CalmRound(round, troubles).explainsTheOutcome())
                .isPresent();
    }

    private static String why(WorkFacts work) {
        if (work.finished() > work.count()) {
            return "A client that has lost its servers goes on working, and Nomad starts the same work elsewhere.";
        }
        return work.isIndirect()
                ? "Nomad restarted a task whose work was under way, although nothing had crashed."
                : "The file allows no restart and no rescheduling, but these count only for tasks that fail. Nomad replaces a run that it has stopped or lost anyway.";
    }
}
