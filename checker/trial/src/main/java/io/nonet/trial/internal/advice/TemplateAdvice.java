package io.nonet.trial.internal.advice;

import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.model.TemplateBlock;
import io.nonet.jobs.internal.template.TemplateCall;
import io.nonet.observe.Advice;
import io.nonet.trial.internal.finding.AdviceKind;
import io.nonet.trial.internal.round.Group;
import java.util.Optional;

/** Suggests another {@code change_mode} for a task's template. */
public final class TemplateAdvice {
    private TemplateAdvice() {}

    /** Nomad refuses a signal for a template of the environment, which a process cannot load again. */
    public static Optional<Advice> signal(Group group, TaskBlock task, TemplateBlock template, String why) {
        if (template.isEnvironment() || template.calls().isEmpty()) {
            return Optional.empty();
        }
        String lines = "destination   = \"" + template.destination()
                + "\"\nchange_mode   = \"signal\"\nchange_signal = \"SIGHUP\"";
        return Optional.of(advice(group, task, template, why + "; use the signal that its program reloads on.", lines));
    }

    /** A mode that does not restart the task; empty if the task would then keep a text that it must not keep. */
    public static Optional<Advice> withoutRestart(Group group, TaskBlock task, TemplateBlock template) {
        if (mayStayOld(template)) {
            String why =
                    "Let the task keep its values until its next start. To bring new ones into use, roll out a new version of the job.";
            String lines = "destination = \"" + template.destination() + "\"\nchange_mode = \"noop\"";
            return Optional.of(advice(group, task, template, why, lines));
        }
        return UnseenChanges.isMountedAlone(task, template)
                ? Optional.empty()
                : signal(group, task, template, "Let the task reload the file on a signal");
    }

    /** A task that kept an old address or an expired secret would fail later. One that can reload a key should do so. */
    private static boolean mayStayOld(TemplateBlock template) {
        if (template.calls().isEmpty()) {
            return template.differsEachTime();
        }
        return template.isEnvironment() && template.calls().stream().allMatch(TemplateCall::readsKeys);
    }

    private static Advice advice(Group group, TaskBlock task, TemplateBlock template, String why, String settings) {
        String lines = ServiceAdvice.inTask(task.name(), ServiceAdvice.block("template", settings));
        return ServiceAdvice.at(template.origin(), group, AdviceKind.CHANGE_MODE, why, lines);
    }
}
