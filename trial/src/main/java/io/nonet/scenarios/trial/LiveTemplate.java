package io.nonet.scenarios.trial;

import static io.nonet.scenarios.workload.internal.JobParts.text;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.cluster.Machine;
import io.nonet.scenarios.workload.Polling;
import io.nonet.scenarios.workload.internal.Engines;
import io.nonet.scenarios.workload.internal.Engines.Secret;
import io.nonet.scenarios.workload.internal.SecretRead;
import io.nonet.trial.internal.observe.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A template of a task that runs.
 *
 * @param task as it was before the disturbance
 * @param block the task's block in the job
 */
record LiveTemplate(Job job, Group group, Task task, JsonNode block, JsonNode json) {
    /** Those of these groups that Nomad renders again. Each group counts as hit. */
    static List<LiveTemplate> in(Stage stage, List<Group> groups) {
        List<LiveTemplate> found = new ArrayList<>();
        for (Group group : groups) {
            stage.hits(group);
            Job job = stage.jobs.of(group);
            job.running.running().stream()
                    .filter(group::has)
                    .flatMap(one -> Task.of(job.running.nomad(), one.id()).stream())
                    .filter(task -> task.state().state().equals("running"))
                    .forEach(task -> group.tasks()
                            .filter(block -> text(block, "Name").equals(task.name()))
                            .forEach(block -> block.path("Templates")
                                    .forEach(json -> found.add(new LiveTemplate(job, group, task, block, json)))));
        }
        found.removeIf(template -> template.json.path("Once").asBoolean());
        return found;
    }

    /** The key-value secrets that it reads at fixed paths, each with a call that does. */
    List<Map.Entry<Secret, SecretRead>> secrets(Engines engines) {
        return SecretRead.of(job.spec(), group.json, block).stream()
                .filter(read -> read.template.equals(json))
                .flatMap(read -> engines.find(read).map(secret -> Map.entry(secret, read)).stream())
                .toList();
    }

    Machine client() {
        return job.running.cluster().machine(task.allocation().nodeName());
    }

    boolean hasNewEvent(String words) {
        return task.reload().state().events().stream()
                .anyMatch(event -> !task.state().events().contains(event)
                        && event.displayMessage().contains(words));
    }

    boolean tellsItsTask() {
        return tells(json);
    }

    /** Nomad does not watch the templates of a task if none of them has to tell it of a change. */
    boolean isWatched() {
        return block.path("Templates").valueStream().anyMatch(LiveTemplate::tells);
    }

    private static boolean tells(JsonNode template) {
        return !text(template, "ChangeMode").equals("noop");
    }

    /** When its file was written. */
    String rendered() {
        String name = text(json, "DestPath").replaceFirst(".*/", "").replaceAll("\\$\\{[^}]*}", "*");
        String folder = "/var/lib/nomad/alloc/" + task.allocation().id() + "/";
        return client().exec(
                        Polling.SOON,
                        List.of(
                                "find",
                                folder + task.name(),
                                folder + "alloc",
                                "-name",
                                "usr",
                                "-prune",
                                "-o",
                                "-name",
                                name,
                                "-printf",
                                "%T@"))
                .stdout();
    }
}
