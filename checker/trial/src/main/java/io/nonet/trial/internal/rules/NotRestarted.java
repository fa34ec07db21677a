package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.NOT_RESTARTED;

import io.nonet.jobs.internal.model.EventType;
import io.nonet.trial.internal.facts.TaskFacts;

/** A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: Nomad did not restart a task. */
final class NotRestarted implements Rule<TaskFacts> {
    @Override
    public void check(TaskFacts tasks, Report report) {
        if (!tasks.injected().contains(EventType.NOT_RESTARTING)) {
            tasks.events().firstNotRestarted().ifPresent(one -> {
                String text = "Nomad did not restart " + one.subject() + ": " + one.message();
                report.add(NOT_RESTARTED, tasks.origin(one), text + ". Its restart block sets these limits.");
            });
        }
    }
}
