package io.nonet.jobs.internal.mistakes;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.jobs.internal.model.Mounts;
import io.nonet.jobs.internal.model.Obstacle;
import io.nonet.jobs.internal.model.Origin;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.template.TemplateValues;
import io.nonet.support.internal.VisibleText;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the destination paths in a task at which no Nomad client can put a file or a mount. */
final class Destinations {
    /** The folders that Nomad makes for each task, as {@link #inTask} writes them. */
    private static final Pattern FOLDER = Pattern.compile("\\.?|local|secrets|tmp|\\.\\./alloc(/(data|logs|tmp))?");

    private final TaskBlock task;
    private final JsonNode json;
    private final List<Obstacle> found = new ArrayList<>();

    private record Written(Origin block, String what, String path, boolean isFile) {}

    private Destinations(TaskBlock task, JsonNode job) {
        this.task = task;
        this.json = job.at(task.origin().pointer());
    }

    static List<Obstacle> mistakesIn(TaskBlock task, JsonNode job) {
        Destinations all = new Destinations(task, job);
        all.checkFiles();
        if (task.driver().equals("docker")) {
            all.checkContainer();
        }
        return all.found;
    }

    private void checkFiles() {
        List<Written> all = new ArrayList<>();
        for (TaskBlock.Artifact one : task.artifacts()) {
            // Without a destination a file keeps its name.
            all.add(new Written(one.origin(), "an artifact", one.destination(), one.isFile()));
        }
        task.templates().forEach(one -> all.add(new Written(one.origin(), "a template", one.destination(), true)));
        all.removeIf(one -> one.path().isEmpty() || one.path().contains(TemplateValues.PLACEHOLDER));
        for (Written file : all) {
            String path = inTask(file.path());
            if (file.isFile()
                    && (FOLDER.matcher(path).matches()
                            || all.stream()
                                    .anyMatch(other -> inTask(other.path()).startsWith(path + "/")))) {
                found.add(Obstacle.at(
                        file.block(),
                        file.what() + " of task " + task.name() + " is one file, and its destination "
                                + VisibleText.of(file.path()) + " is a folder; add the name of the file"));
            }
        }
    }

    private static String inTask(String path) {
        return Mounts.inTask(path.replace("${NOMAD_ALLOC_DIR}", "../alloc")).replaceFirst("/+$", "");
    }

    private void checkContainer() {
        JsonNode config = json.path("Config");
        Origin settings = task.settings().get().origin();
        json.path("VolumeMounts")
                .forEach(mount -> requireAbsolute(
                        task.origin(),
                        "the destination of a volume_mount",
                        mount.path("Destination").asText("")));
        for (String key : List.of("mount", "mounts")) {
            config.path(key)
                    .forEach(mount -> requireAbsolute(
                            settings,
                            "the target of a mount",
                            mount.path("target").asText("")));
        }
        for (JsonNode volume : config.path("volumes")) {
            String[] parts = volume.asText().replaceAll("\\$\\{[^}]*}", "/").split(":", -1);
            // A path on Windows has a colon of its own.
            if (parts.length > 1 && Stream.of(parts[0], parts[1]).noneMatch(part -> part.matches("[a-zA-Z]"))) {
                requireAbsolute(settings, "a target in volumes", parts[1]);
            }
        }
        requireAbsolute(settings, "work_dir", config.path("work_dir").asText(""));
    }

    private void requireAbsolute(Origin block, String what, String path) {
        if (!path.matches("(?s)|([/\\\\$]|[a-zA-Z]:|" + TemplateValues.PLACEHOLDER + ").*")) {
            found.add(Obstacle.at(
                    block,
                    "task " + task.name() + " has " + VisibleText.of(path) + " as " + what
                            + ", but Docker needs an absolute path"));
        }
    }
}
