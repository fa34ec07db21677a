package io.nonet.trial.internal.rules;

import io.nonet.jobs.internal.model.EventType;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.model.TemplateBlock;
import io.nonet.jobs.internal.template.TemplateCall.Source;
import io.nonet.observe.Advice;
import io.nonet.trial.internal.advice.TemplateAdvice;
import io.nonet.trial.internal.advice.UnseenChanges;
import io.nonet.trial.internal.facts.TaskEvent;
import io.nonet.trial.internal.facts.TaskFacts;
import io.nonet.trial.internal.finding.FindingType;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Phrases;
import java.util.Optional;
import java.util.function.Consumer;

/** A {@link Rule} of the verdict on a job that {@code nonet try} has disturbed. It reports this case: a template has restarted its task. */
final class TemplateRestart implements Rule<TaskFacts> {
    @Override
    public void check(TaskFacts tasks, Report report) {
        tasks.events()
                .of(EventType.TEMPLATE_RESTART)
                .map(TaskEvent::task)
                .distinct()
                .flatMap(name -> tasks.group().task(name).stream())
                .forEach(task -> explain(tasks, task, report));
    }

    private static void explain(TaskFacts tasks, TaskBlock task, Report report) {
        Group group = tasks.group();
        long instances = tasks.events()
                .of(EventType.TEMPLATE_RESTART)
                .filter(one -> one.task().equals(task.name()))
                .map(one -> one.allocation().id())
                .distinct()
                .count();
        Consumer<String> found = text -> report.add(FindingType.TEMPLATE_RESTART, task.origin(), text);
        found.accept("A template restarted task %s in %s of %s, since its text had changed. Nomad does that in all"
                        .formatted(task.name(), Phrases.count(instances, "instance"), group)
                + " instances within the template's splay, so all can be down at once.");
        for (TemplateBlock template : task.templates().stream()
                .filter(one -> one.changeMode().equals("restart"))
                .toList()) {
            String subject = "The template " + template.destination();
            if (template.differsEachTime() && template.readsVault()) {
                found.accept(subject + " has another text each time, and an agent that restarts renders it again.");
            } else if (template.differsEachTime()) {
                report.add(
                        FindingType.UNSTABLE_TEMPLATE,
                        template.origin(),
                        subject
                                + " has another text each time, as with timestamp, so each rendering restarts the task.");
            } else if (template.isEnvironment()
                    && !template.callsOf(Source.CONSUL_SERVICE, Source.NOMAD_SERVICE)
                            .isEmpty()) {
                report.add(
                        FindingType.ADDRESS_IN_ENV,
                        template.origin(),
                        subject
                                + " puts the address of a service into the environment, so the task restarts whenever that service is down or moves.");
            }
            Optional<Advice> advice = TemplateAdvice.withoutRestart(group, task, template);
            advice.ifPresent(report::advise);
            if (advice.isEmpty()
                    && UnseenChanges.isMountedAlone(task, template)
                    && !template.calls().isEmpty()) {
                found.accept("A signal helps only if the container mounts the folder of " + template.destination()
                        + ": a mount of the file keeps its first text.");
            }
        }
    }
}
