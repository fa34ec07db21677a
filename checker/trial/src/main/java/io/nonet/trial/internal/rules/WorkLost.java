package io.nonet.trial.internal.rules;

import io.nonet.jobs.internal.model.EventType;
import io.nonet.trial.internal.facts.TaskEvent;
import io.nonet.trial.internal.facts.WorkFacts;
import io.nonet.trial.internal.finding.FindingType;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: Nomad has ended a batch job whose work
 * is not finished.
 */
final class WorkLost implements Rule<WorkFacts> {
    @Override
    public void check(WorkFacts work, Report report) {
        if (work.finished() < work.count() && work.owner().job.unhealthy().isEmpty()) {
            report.add(FindingType.WORK_LOST, work.summary() + " Nomad does not run the rest.");
            report.add(FindingType.RUN_POLICY, why(work));
        }
    }

    private static String why(WorkFacts work) {
        if (work.events().have(EventType.NOT_RESTARTING)) {
            return "The block restart allowed no further attempt, and the block reschedule no further replacement.";
        }
        if (work.events().of(EventType.CLEAN_EXIT).anyMatch(TaskEvent::wasAsked)) {
            return "The task exited with 0 when Nomad told it to stop, so Nomad took its work for done. Let it exit with another code then.";
        }
        return "Nomad " + work.owner().group.nomad() + " did not replace the run that it had stopped or lost.";
    }
}
