package io.nonet.trial.internal.rules;

import io.nonet.jobs.internal.model.EventType;
import io.nonet.trial.internal.facts.TaskFacts;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.Phrases;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: a template's {@code change_script} has
 * failed.
 */
final class ChangeScript implements Rule<TaskFacts> {
    @Override
    public void check(TaskFacts tasks, Report report) {
        tasks.failedBy(EventType.FAILED_SCRIPT).ifPresent(one -> {
            String how = one.is(EventType.SCRIPT_WITHOUT_TASK)
                    ? " could not run: an agent that restarts renders the template before it can reach the task again"
                    : " failed (" + Phrases.quote(one.message()) + ")";
            String text = "The change_script of a template of " + one.subject() + how
                    + ". With fail_on_error Nomad then kills the task, without its shutdown_delay; else the task keeps the old text.";
            report.add(FindingType.CHANGE_SCRIPT, tasks.origin(one), text);
            report.supersedes(TaskEnded.class, PortTaken.class);
        });
    }
}
