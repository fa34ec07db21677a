package io.nonet.trial.internal.rules;

import io.nonet.jobs.internal.model.EventType;
import io.nonet.observe.internal.FindingType;
import io.nonet.trial.internal.facts.TaskFacts;

/** The kernel has killed a task. */
final class OutOfMemory implements Rule<TaskFacts> {
    @Override
    public void check(TaskFacts tasks, Report report) {
        tasks.failedBy(EventType.OUT_OF_MEMORY).ifPresent(one -> {
            String text = "The kernel killed " + one.subject() + " for lack of memory. Raise its memory.";
            report.add(FindingType.OUT_OF_MEMORY, tasks.origin(one), text);
            report.supersedes(TaskEnded.class);
        });
    }
}
