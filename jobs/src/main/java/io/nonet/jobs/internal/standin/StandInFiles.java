package io.nonet.jobs.internal.standin;

import io.nonet.jobs.internal.model.JobEditor;
import io.nonet.jobs.internal.model.Mounts;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.model.TemplateBlock;
import io.nonet.jobs.internal.template.TemplateValues;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Replaces the files that a task would download by placeholder files, which it adds as templates. It is for jobs that run with
 * {@link StandIns} in place of their real programs.
 */
final class StandInFiles {
    private final JobEditor editor;
    private final TaskBlock task;

    /** The files that its templates write. */
    private final List<String> taken = new ArrayList<>();

    StandInFiles(JobEditor editor, TaskBlock task) {
        this.editor = editor;
        this.task = task;
    }

    /** @param bound the paths that its stand-in binds */
    void provide(List<String> bound, Consumer<String> madeUp) {
        for (TemplateBlock template : task.templates()) {
            taken.add(Mounts.inTask(template.destination()) + "/");
            if (template.isInFile()) {
                madeUp.accept("the template " + template.sourcePath().get());
                editor.at(template.origin())
                        .put("SourcePath", "")
                        .put("EmbeddedTmpl", "# " + TemplateValues.PLACEHOLDER + "\n");
            }
        }
        for (TaskBlock.Artifact artifact : task.artifacts()) {
            String name = artifact.fileName();
            String folder = artifact.destination().isEmpty() ? "local" : artifact.destination();
            madeUp.accept("the artifact " + name);
            add(artifact.isFile() ? folder : folder + "/" + name);
        }
        editor.at(task.origin()).remove("Artifacts");
        // Docker refuses to bind what is missing, such as a part of an archive.
        bound.stream()
                .filter(source -> !source.startsWith("/")
                        && !source.contains("..")
                        && !Mounts.inTask(source).matches("|\\.|local|secrets|tmp|.*\\$\\{.*"))
                .forEach(this::add);
    }

    /** Adds a file, unless a template is in its way. */
    private void add(String path) {
        String wanted = Mounts.inTask(path) + "/";
        if (taken.stream().noneMatch(other -> other.startsWith(wanted) || wanted.startsWith(other))) {
            taken.add(wanted);
            editor.at(task.origin())
                    .withArrayProperty("Templates")
                    .addObject()
                    .put("DestPath", Mounts.inTask(path))
                    .put("EmbeddedTmpl", TemplateValues.PLACEHOLDER + "\n")
                    .put("ChangeMode", "noop");
        }
    }
}
