package io.nonet.trial.internal.advice;

import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.model.TemplateBlock;
import io.nonet.observe.Observation.JobTried.Advice;
import io.nonet.observe.internal.AdviceKind;
import io.nonet.trial.internal.round.Group;
import java.util.Optional;

/** Advises another {@code change_mode}. */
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

    public static Advice noop(Group group, TaskBlock task, TemplateBlock template) {
        String why =
                "Let the task keep its values until its next start. To bring new ones into use, roll out a new version of the job.";
        String lines = "destination = \"" + template.destination() + "\"\nchange_mode = \"noop\"";
        return advice(group, task, template, why, lines);
    }

    private static Advice advice(Group group, TaskBlock task, TemplateBlock template, String why, String settings) {
        String lines = ServiceAdvice.inTask(task.name(), ServiceAdvice.block("template", settings));
        return ServiceAdvice.at(template.origin(), group, AdviceKind.CHANGE_MODE, why, lines);
    }
}
