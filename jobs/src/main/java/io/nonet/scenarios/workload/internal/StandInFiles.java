package io.nonet.scenarios.workload.internal;

import static io.nonet.scenarios.workload.internal.JobParts.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.jobs.internal.template.TemplateData;
import java.util.function.Consumer;

/** Makes up the files that a task would download, as templates. */
final class StandInFiles {
    private final ObjectNode task;
    private final Consumer<String> madeUp;

    private StandInFiles(ObjectNode task, Consumer<String> madeUp) {
        this.task = task;
        this.madeUp = madeUp;
    }

    static void provide(ObjectNode task, Consumer<String> madeUp) {
        new StandInFiles(task, madeUp).provide();
    }

    private void provide() {
        for (ObjectNode template : JobParts.blocks(task, "Templates")) {
            if (!text(template, "SourcePath").isEmpty()) {
                madeUp.accept("the template " + text(template, "SourcePath"));
                template.put("SourcePath", "").put("EmbeddedTmpl", "# " + TemplateData.PLACEHOLDER + "\n");
            }
        }
        for (JsonNode artifact : JobParts.blocks(task, "Artifacts")) {
            // Only its name: the address may have a password.
            String name = text(artifact, "GetterSource")
                    .replaceFirst("[?#].*", "")
                    .replaceFirst("/+$", "")
                    .replaceFirst(".*[/@]", "");
            String folder = text(artifact, "RelativeDest").isEmpty() ? "local" : text(artifact, "RelativeDest");
            madeUp.accept("the artifact " + name);
            add(text(artifact, "GetterMode").equals("file") ? folder : folder + "/" + name);
        }
        task.remove("Artifacts");
        // Docker refuses to bind what is missing, such as a part of an archive.
        Mounts.binds(task).stream()
                .map(mount -> text(mount, "source"))
                .filter(source -> !source.startsWith("/")
                        && !source.contains("..")
                        && !inTask(source).matches("|\\.|local|secrets|tmp|.*\\$\\{.*"))
                .forEach(this::add);
    }

    /** Adds a file, unless a template is in its way. */
    private void add(String path) {
        String wanted = inTask(path) + "/";
        boolean isFree = JobParts.blocks(task, "Templates").stream()
                .map(template -> inTask(text(template, "DestPath")) + "/")
                .noneMatch(other -> other.startsWith(wanted) || wanted.startsWith(other));
        if (isFree) {
            if (!task.path("Templates").isArray()) {
                task.putArray("Templates");
            }
            task.withArray("Templates")
                    .addObject()
                    .put("DestPath", inTask(path))
                    .put("EmbeddedTmpl", TemplateData.PLACEHOLDER + "\n")
                    .put("ChangeMode", "noop");
        }
    }

    private static String inTask(String path) {
        return Mounts.normalize(path.replace("${NOMAD_TASK_DIR}", "local").replace("${NOMAD_SECRETS_DIR}", "secrets"))
                .replaceFirst("^(\\.?/)+", "");
    }
}
