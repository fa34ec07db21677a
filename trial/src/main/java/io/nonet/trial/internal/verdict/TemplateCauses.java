package io.nonet.trial.internal.verdict;

import io.nonet.jobs.internal.model.Lookup;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.model.TemplateBlock;
import io.nonet.jobs.internal.template.TemplateCall.Source;
import io.nonet.observe.Observation.JobTried.Advice;
import io.nonet.observe.Observation.JobTried.Finding;
import io.nonet.observe.internal.FindingType;
import io.nonet.trial.internal.advice.UnseenChanges;
import io.nonet.trial.internal.round.Findings;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.verdict.TaskEvents.Happened;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** How the templates of a group have restarted its tasks, or have left them with old addresses; and what to change. */
final class TemplateCauses {
    final List<Finding> findings = new ArrayList<>();
    private final List<Advice> advice = new ArrayList<>();
    private final Group group;

    private TemplateCauses(Group group) {
        this.group = group;
    }

    static TemplateCauses ofRestarts(Group group, TaskEvents events) {
        TemplateCauses causes = new TemplateCauses(group);
        List<Happened> restarts = events.restarts("Template");
        restarts.stream()
                .map(Happened::task)
                .distinct()
                .flatMap(name -> group.task(name).stream())
                .forEach(task -> causes.restarted(
                        task,
                        restarts.stream()
                                .filter(one -> one.task().equals(task.name()))
                                .map(one -> one.allocation().id())
                                .distinct()
                                .count()));
        return causes;
    }

    /** For requests that do not succeed again. A task that has ended counts only if no other looks a service up: it may only have waited. */
    static TemplateCauses ofStaleAddresses(Group group) {
        TemplateCauses causes = new TemplateCauses(group);
        boolean goesOnLooking = group.block().tasks().stream()
                .anyMatch(task -> task.lasts() && !task.lookups().isEmpty());
        for (TaskBlock task : group.block().tasks()) {
            if (goesOnLooking ? task.lasts() : task.preparesOnce()) {
                task.templates().stream()
                        .filter(template -> !template.lookups().isEmpty())
                        .forEach(template -> causes.stale(task, template));
            }
        }
        return causes;
    }

    void addTo(Causes causes) {
        causes.findings.addAll(findings);
        causes.advice.addAll(advice);
    }

    private void restarted(TaskBlock task, long instances) {
        Consumer<String> found =
                text -> findings.add(Findings.at(task.origin(), FindingType.TEMPLATE_RESTART.finding(text)));
        found.accept("A template restarted task %s in %s of %s, since its text had changed. Nomad does that in all"
                        .formatted(task.name(), Phrases.count(instances, "instance"), group)
                + " instances at once, but for the template's splay, and leaves them listed as healthy.");
        if (task.templates().stream().anyMatch(TemplateBlock::isEnvironment)) {
            found.accept("A template with env = true can only restart task " + task.name()
                    + ". To change its values by a rolling update instead, give it change_mode = \"noop\".");
        }
        for (TemplateBlock template : task.templates().stream()
                .filter(one -> one.changeMode().equals("restart"))
                .toList()) {
            if (template.differsEachTime()) {
                found.accept("The template " + template.destination()
                        + " has another text each time, and an agent that restarts renders it again.");
            }
            if (mayStayOld(template)) {
                advise(
                        task,
                        template,
                        "Let the task keep its values until its next start. To bring new ones into use, roll out a new version of the job.",
                        "destination = \"%s\"\nchange_mode = \"noop\"".formatted(template.destination()));
            } else if (UnseenChanges.isMountedAlone(task, template)
                    && !template.calls().isEmpty()) {
                found.accept("A signal helps only if the container mounts the folder of " + template.destination()
                        + ": a mount of the file keeps its first text.");
            } else {
                adviseSignal(
                        task,
                        template,
                        "Let the task reload the file on a signal; use the signal that its program reloads on.");
            }
        }
    }

    /** A task that kept an old address or an expired secret would fail later. One that can reload a key should do so. */
    private static boolean mayStayOld(TemplateBlock template) {
        if (template.calls().isEmpty()) {
            return template.differsEachTime();
        }
        return template.isEnvironment()
                && template.calls()
                        .equals(template.callsOf(Source.CONSUL_KEY, Source.CONSUL_KEYS, Source.NOMAD_VARIABLE));
    }

    private void stale(TaskBlock task, TemplateBlock template) {
        Consumer<String> found = rest -> findings.add(FindingType.STALE_TEMPLATE.finding("The template "
                + template.destination() + " of task " + task.name() + " lists the instances of "
                + Phrases.some(template.lookups().stream().map(Lookup::service).toList()) + rest));
        Optional<String> unseen = UnseenChanges.of(task, template);
        if (unseen.isPresent()) {
            found.accept(", but " + unseen.get() + ".");
        } else if (template.changeMode().equals("noop")) {
            found.accept(
                    ", but has change_mode = \"noop\": the task is not told when they move, and keeps the old addresses.");
            adviseSignal(
                    task, template, "Tell the task when the file changes; use the signal that its program reloads on.");
        } else if (template.changeMode().equals("signal")) {
            found.accept(
                    ", and sends " + template.changeSignal()
                            + " when they move. Check that the program reloads on that change_signal; else use change_mode = \"restart\" with a splay.");
        }
    }

    /** Nomad refuses a signal for a template of the environment, which a process cannot load again. */
    private void adviseSignal(TaskBlock task, TemplateBlock template, String why) {
        if (!template.isEnvironment() && !template.calls().isEmpty()) {
            advise(
                    task,
                    template,
                    why,
                    "destination   = \"%s\"\nchange_mode   = \"signal\"\nchange_signal = \"SIGHUP\""
                            .formatted(template.destination()));
        }
    }

    private void advise(TaskBlock task, TemplateBlock template, String why, String settings) {
        String lines = """
                group "%s" {
                  task "%s" {
                    template {
                %s    }
                  }
                }""".formatted(group.name(), task.name(), settings.indent(6));
        advice.add(new Advice("change_mode", why, lines, Findings.location(template.origin())));
    }
}
