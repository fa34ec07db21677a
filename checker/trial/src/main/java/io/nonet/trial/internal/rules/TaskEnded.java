package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.TASK_ENDED;

import io.nonet.jobs.internal.model.EventType;
import io.nonet.trial.internal.facts.TaskFacts;
import io.nonet.trial.internal.round.Phrases;
import java.util.List;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: a task has ended by itself, or could
 * not start. Each rule that knows why supersedes this one.
 */
final class TaskEnded implements Rule<TaskFacts> {
    @Override
    public void check(TaskFacts tasks, Report report) {
        if (tasks.injected().contains(EventType.EXIT)) {
            return;
        }
        tasks.events().firstFailure().ifPresent(one -> {
            String what = one.is(EventType.EXIT)
                    ? "The program in " + one.subject() + " exited by itself"
                    : "Nomad could not run " + one.subject();
            List<String> lines = tasks.output();
            String last = lines.isEmpty() ? "" : "; its last output: " + Phrases.quote(lines.getLast());
            report.add(TASK_ENDED, tasks.origin(one), what + " (" + one.message() + ")" + last);
        });
    }
}
