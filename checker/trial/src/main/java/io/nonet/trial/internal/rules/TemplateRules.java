package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.STALE_TEMPLATE;

import io.nonet.jobs.internal.model.EventType;
import io.nonet.jobs.internal.model.Lookup;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.model.TemplateBlock;
import io.nonet.trial.internal.advice.TemplateAdvice;
import io.nonet.trial.internal.advice.UnseenChanges;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.facts.TaskEvent;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Phrases;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The rules about templates that follow other services. */
final class TemplateRules {
    private TemplateRules() {}

    /** Requests do not succeed again, and a template may have left its task with old addresses. */
    static final class StaleTemplate implements Rule<GroupFacts> {
        @Override
        public void check(GroupFacts facts, Report report) {
            if (facts.hasSuffered() && !facts.answersAgain()) {
                explain(facts.group, report);
            }
        }

        /** A task that has ended counts only if no other looks a service up: it may only have waited. */
        static void explain(Group group, Report report) {
            boolean goesOnLooking = group.block().tasks().stream()
                    .anyMatch(task -> task.lasts() && !task.lookups().isEmpty());
            for (TaskBlock task : group.block().tasks()) {
                if (goesOnLooking ? task.lasts() : task.preparesOnce()) {
                    task.templates().stream()
                            .filter(template -> !template.lookups().isEmpty())
                            .forEach(template -> explain(group, task, template, report));
                }
            }
        }

        private static void explain(Group group, TaskBlock task, TemplateBlock template, Report report) {
            String lists = "The template " + template.destination() + " of task " + task.name()
                    + " lists the instances of "
                    + Phrases.some(
                            template.lookups().stream().map(Lookup::service).toList());
            Consumer<String> found = rest -> report.add(STALE_TEMPLATE, lists + rest);
            Optional<String> unseen = UnseenChanges.of(task, template);
            if (unseen.isPresent()) {
                found.accept(", but " + unseen.get() + ".");
            } else if (template.changeMode().equals("noop")) {
                found.accept(
                        ", but has change_mode = \"noop\": the task is not told when they move, and keeps the old addresses.");
                TemplateAdvice.signal(group, task, template, "Tell the task when the file changes")
                        .ifPresent(report::advise);
            } else if (template.changeMode().equals("signal")) {
                found.accept(
                        ", and sends " + template.changeSignal()
                                + " when they move. Check that the program reloads on that change_signal; else use change_mode = \"restart\" with a splay.");
            }
        }
    }

    /** No request has failed, although a template has restarted several instances at once. */
    static final class LuckyRestart implements Rule<GroupFacts> {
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
                        TemplateAdvice.withoutRestart(facts.group, task, template)
                                .ifPresent(report::advise);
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
                            .anyMatch(other -> Duration.between(one.time(), other.time())
                                            .abs()
                                            .compareTo(splay)
                                    < 0));
        }
    }
}
