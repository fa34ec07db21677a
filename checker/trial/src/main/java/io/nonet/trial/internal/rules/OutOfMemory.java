package io.nonet.trial.internal.rules;

import io.nonet.jobs.internal.model.EventType;
import io.nonet.jobs.internal.model.ResourcesBlock;
import io.nonet.observe.Advice;
import io.nonet.trial.internal.advice.ServiceAdvice;
import io.nonet.trial.internal.facts.TaskFacts;
import io.nonet.trial.internal.finding.AdviceKind;
import io.nonet.trial.internal.finding.FindingType;
import java.util.List;

/** A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: the kernel has killed a task. */
final class OutOfMemory implements Rule<TaskFacts> {

    @Override
    public void check(TaskFacts tasks, Report report) {
        tasks.failedBy(EventType.OUT_OF_MEMORY).ifPresent(one -> {
            String text = "The kernel killed " + one.subject() + " for lack of memory. Raise its memory.";
            report.add(FindingType.OUT_OF_MEMORY, tasks.origin(one), text);
            tasks.group().task(one.task()).ifPresent(task -> {
                int megabytes = task.resources().megabytes().orElse(ResourcesBlock.DEFAULT_MEGABYTES);
                String why = megabytes + " MB were not enough. Double that, unless the program leaks memory.";
                String lines = ServiceAdvice.block("resources", "memory = " + 2 * megabytes);
                Advice more = ServiceAdvice.inGroup(
                        tasks.group(), AdviceKind.MEMORY, why, ServiceAdvice.inTask(task.name(), lines));
                report.advise(ServiceAdvice.withValue(more, List.of(task.name()), 2L * megabytes));
            });
            report.supersedes(TaskEnded.class);
        });
    }
}
