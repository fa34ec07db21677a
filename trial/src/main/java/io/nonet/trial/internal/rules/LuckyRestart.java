package io.nonet.trial.internal.rules;

import io.nonet.jobs.internal.model.EventType;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.model.TemplateBlock;
import io.nonet.trial.internal.advice.TemplateAdvice;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.facts.TaskEvent;
import java.time.Duration;
import java.util.List;

/** No request has failed, although a template has restarted several instances, which only its random delay has kept apart. */
final class LuckyRestart implements Rule<GroupFacts> {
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
            String why = "No request failed this time, but some can: a template restarts task " + task.name()
                    + " in each instance at a random moment of its splay, so all can be down at once. ";
            for (TemplateBlock template : task.templates()) {
                if (template.changeMode().equals("restart") && areWithin(template.longestDelay(), restarts)) {
                    TemplateAdvice.withoutRestart(facts.group, task, template, why)
                            .ifPresent(report::advise);
                }
            }
        }
    }

    /** Restarts that are further apart had a cause each, such as agents that restarted in turn. */
    private static boolean areWithin(Duration splay, List<TaskEvent> restarts) {
        return restarts.stream().anyMatch(one -> restarts.stream()
                .filter(other -> !other.isOf(one.allocation()))
                .anyMatch(other ->
                        Duration.between(one.time(), other.time()).abs().compareTo(splay) < 0));
    }
}
