package io.nonet.trial.internal.rules;

import static io.nonet.trial.internal.finding.FindingType.STALE_TEMPLATE;

import io.nonet.jobs.internal.model.Lookup;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.model.TemplateBlock;
import io.nonet.trial.internal.advice.TemplateAdvice;
import io.nonet.trial.internal.advice.UnseenChanges;
import io.nonet.trial.internal.facts.GroupFacts;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Phrases;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: requests do not succeed again, and a
 * template may have left its task with old addresses.
 */
final class StaleTemplate implements Rule<GroupFacts> {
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
        String lists = "The template " + template.destination() + " of task " + task.name() + " lists the instances of "
                + Phrases.some(template.lookups().stream().map(Lookup::service).toList());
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
