package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.ENDED_BY_SIGNAL;

import io.nonet.jobs.internal.model.EventType;
import io.nonet.trial.internal.facts.TaskEvent;
import io.nonet.trial.internal.facts.TaskFacts;
import java.time.Duration;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: a task ended just after Nomad had sent
 * it a signal that was not meant to end it.
 */
final class EndedBySignal implements Rule<TaskFacts> {
    private static final Duration TO_END = Duration.ofSeconds(2);

    @Override
    public void check(TaskFacts tasks, Report report) {
        tasks.failedBy(EventType.EXIT).filter(end -> followsASignal(tasks, end)).ifPresent(end -> {
            String signal = tasks.group().task(end.task()).stream()
                    .flatMap(task -> task.templates().stream())
                    .filter(template -> template.changeMode().equals("signal"))
                    .findFirst()
                    .map(one -> one.changeSignal() + ", the change_signal of its template " + one.destination())
                    .orElse("a signal");
            String text = "Nomad sent " + end.subject() + " " + signal + ", and that ended it (" + end.message()
                    + "). Every instance gets it at about the same time. A shell that starts the program without exec"
                    + " ends on such a signal, and so does a program that has no handler for it.";
            report.add(ENDED_BY_SIGNAL, tasks.origin(end), text);
            report.supersedes(TaskEnded.class, PortTaken.class, OutOfMemory.class);
        });
    }

    private static boolean followsASignal(TaskFacts tasks, TaskEvent end) {
        return tasks.events().all().stream()
                .takeWhile(one -> !one.equals(end))
                .filter(one -> one.is(EventType.SIGNAL) && !one.is(EventType.SIGKILL))
                .filter(one -> one.subject().equals(end.subject()))
                .anyMatch(one -> one.time().plus(TO_END).isAfter(end.time()));
    }
}
