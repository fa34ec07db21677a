package io.nonet.trial.internal.advice;

import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.Mounts;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.model.TemplateBlock;
import java.util.List;
import java.util.Optional;

/** Finds the templates whose new text never gets to a running program, by the job file alone. */
public final class UnseenChanges {
    private UnseenChanges() {}

    /** Why, in words that follow the template's name, and what helps. Empty if nothing is known to be in the way. */
    public static Optional<String> of(TaskBlock task, TemplateBlock template) {
        if (template.calls().isEmpty() || template.isOnce()) {
            return Optional.empty();
        }
        if (task.preparesOnce()) {
            return Optional.of(
                    "belongs to a " + task.hook()
                            + " task, which Nomad does not run again when the text changes, whatever the change_mode. To follow changes, put it into a task that keeps running");
        }
        // A restart makes a new container.
        return !template.changeMode().equals("restart") && isMountedAlone(task, template)
                ? Optional.of(
                        "is mounted into its container as a single file. Nomad writes a new file and renames it, so that mount keeps the first text. Mount its folder instead")
                : Optional.empty();
    }

    public static boolean isMountedAlone(TaskBlock task, TemplateBlock template) {
        return task.mounts().stream()
                .anyMatch(mount -> Mounts.inTask(mount.source()).equals(Mounts.inTask(template.destination())));
    }

    /** Returns notes on those templates of a group that expect to tell a task of changes. */
    public static List<String> in(GroupBlock group) {
        return group.tasks().stream()
                .filter(TaskBlock::lasts)
                .flatMap(task -> task.templates().stream()
                        .filter(TemplateBlock::tellsItsTask)
                        .flatMap(template -> of(task, template)
                                .map(why -> "the template " + template.destination() + " of task " + task.name() + " "
                                        + why)
                                .stream()))
                .toList();
    }
}
