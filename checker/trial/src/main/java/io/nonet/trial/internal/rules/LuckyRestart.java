package io.nonet.trial.internal.rules;

import io.nonet.jobs.internal.model.EventType;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.model.TemplateBlock;
import io.nonet.trial.internal.advice.TemplateAdvice;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.facts.TaskEvent;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.Group;
import java.time.Duration;
import java.util.List;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: no request has failed, although a
 * template has restarted several instances at once.
 */
final class LuckyRestart implements Rule<GroupFacts> {
    /** By which two clients differ in noticing a change. */
    private static final Duration MOMENT = Duration.ofSeconds(2);

    @Override
    public void check(GroupFacts facts, Report report) {
        if (facts.services.isEmpty() || facts.failedRequests().findAny().isPresent()) {
            return;
        }
        for (TaskBlock task : facts.group.block().tasks()) {
            List<TaskEvent> restarts = facts.events
                    .of(EventType.TEMPLATE_RESTART)
                    .filter(one -> one.task().equals(task.name()))
                    .toList();
            for (TemplateBlock template : task.templates()) {
                // Without a delay the worst moment has come, so a task beside others is not one that answers.
                if (template.changeMode().equals("restart")
                        && (!template.longestDelay().isZero() || surelyAnswers(facts.group, task))
                        && areWithin(template.longestDelay().plus(MOMENT), restarts)) {
                    report.add(
                            FindingType.LUCKY_RESTART,
                            task.origin(),
                            "No request failed this time, but some can: a template restarts task " + task.name()
                                    + " in all instances at once. Give it another change_mode.");
                    TemplateAdvice.withoutRestart(facts.group, task, template).ifPresent(report::advise);
                }
            }
        }
    }

    private static boolean surelyAnswers(Group group, TaskBlock task) {
        return !task.services().isEmpty() || group.mainTasks().allMatch(task::equals);
    }

    /** Restarts that are further apart had a cause each, such as agents that restarted in turn. */
    private static boolean areWithin(Duration splay, List<TaskEvent> restarts) {
        return restarts.stream()
                .anyMatch(one -> restarts.stream()
                        .filter(other -> !other.isOf(one.allocation()))
                        .anyMatch(other ->
                                Duration.between(one.time(), other.time()).abs().compareTo(splay) < 0));
    }
}
