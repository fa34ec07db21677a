package io.nonet.trial.internal.disturb;

import io.nonet.cluster.internal.Machine;
import io.nonet.jobs.internal.model.EventType;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.jobs.internal.model.TemplateBlock;
import io.nonet.jobs.internal.steps.Task;
import io.nonet.jobs.internal.template.SecretRead;
import io.nonet.jobs.internal.vault.Engines;
import io.nonet.jobs.internal.vault.Engines.Secret;
import io.nonet.scenarios.workload.Polling;
import io.nonet.topology.Agent;
import io.nonet.topology.versions.internal.VersionFacts;
import io.nonet.trial.internal.jobs.TrialJob;
import io.nonet.trial.internal.round.Group;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A template block of a running task, with the job, group and task that it belongs to.
 *
 * @param task as it was before the disturbance
 * @param owner the task's block in the job
 */
record LiveTemplate(TrialJob job, Group group, Task task, TaskBlock owner, TemplateBlock block) {
    /** Returns the templates of these groups that Nomad renders again. Each group counts as hit. */
    public static List<LiveTemplate> in(RoundContext context, List<Group> groups) {
        List<LiveTemplate> found = new ArrayList<>();
        for (Group group : groups) {
            context.victims.hits(group);
            TrialJob job = context.jobs.of(group);
            job.running.running().stream()
                    .filter(group::has)
                    .flatMap(one -> Task.of(job.running.nomad(), one.id()).stream())
                    .filter(task -> task.state().state().equals("running"))
                    .forEach(task -> group.block().tasks().stream()
                            .filter(owner -> owner.name().equals(task.name()))
                            .forEach(owner -> owner.templates()
                                    .forEach(block -> found.add(new LiveTemplate(job, group, task, owner, block)))));
        }
        found.removeIf(template -> template.block.isOnce());
        return found;
    }

    /** The key-value secrets that it reads at fixed paths, each with a call that does. */
    public List<Map.Entry<Secret, SecretRead>> secrets(Engines engines) {
        return block.secrets().get().stream()
                .flatMap(read -> engines.find(read).map(secret -> Map.entry(secret, read)).stream())
                .toList();
    }

    public Machine client() {
        return job.running.cluster().machines().of(task.allocation().nodeName());
    }

    boolean hasNewEvent(EventType type) {
        return task.newEvents().stream().anyMatch(type::matches);
    }

    boolean isWatched() {
        return isWatched(
                owner,
                job.running.cluster().topology().versions(client().node()).of(Agent.NOMAD));
    }

    /** Older versions of Nomad do not watch the templates of a task if none of them has to tell it of a change. */
    static boolean isWatched(TaskBlock owner, String nomad) {
        return VersionFacts.WATCHES_NOOP_TEMPLATES.holdsFor(nomad)
                || owner.templates().stream().anyMatch(TemplateBlock::tellsItsTask);
    }

    /** When its file was written. */
    String rendered() {
        String name = block.destination().replaceFirst(".*/", "").replaceAll("\\$\\{[^}]*}", "*");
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
