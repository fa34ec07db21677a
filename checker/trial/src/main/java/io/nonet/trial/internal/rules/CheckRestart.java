package io.nonet.trial.internal.rules;

import io.nonet.jobs.internal.model.EventType;
import io.nonet.trial.internal.facts.TaskFacts;
import io.nonet.trial.internal.finding.FindingType;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: a {@code check_restart} has restarted
 * a task.
 */
final class CheckRestart implements Rule<TaskFacts> {
    @Override
    public void check(TaskFacts tasks, Report report) {
        if (tasks.injected().contains(EventType.CHECK_RESTART)) {
            return;
        }
        boolean isInGroup = tasks.group().block().services().stream()
                .flatMap(service -> service.checks().stream())
                .anyMatch(check -> check.restartLimit().isPresent());
        String remedy = (isInGroup
                        ? "The grace of a service in the group counts from the start of the allocation, so a longer one helps only at"
                                + " first. Move the service into the task, or raise the limit."
                        : "Raise its grace or limit.")
                + " Check only what a restart can fix.";
        tasks.events().of(EventType.CHECK_RESTART).findFirst().ifPresent(one -> {
            String text = "Nomad restarted " + one.subject() + " by its check_restart (" + one.message() + "). ";
            report.add(FindingType.CHECK_RESTART, tasks.origin(one), text + remedy);
        });
    }
}
