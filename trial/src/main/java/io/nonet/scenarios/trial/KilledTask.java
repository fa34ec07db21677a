package io.nonet.scenarios.trial;

import io.nonet.client.nomad.TaskState;
import io.nonet.scenarios.workload.Polling;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.trial.internal.observe.Task;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Sends SIGKILL to tasks. */
final class KilledTask {
    private KilledTask() {}

    /**
     * Kills one task of each group at once: the first that was not killed yet. Of groups that share a service it takes one, since the
     * others answer for it.
     */
    static void run(Stage stage) {
        stage.aimAt(any -> true)
                .forEach(group -> stage.tasksToKill.putIfAbsent(group, new ArrayDeque<>(group.lastingTasks())));
        List<Group> groups = new ArrayList<>();
        stage.tasksToKill.forEach((group, tasks) -> {
            if (!tasks.isEmpty()
                    && group.services.stream()
                            .noneMatch(service -> groups.stream().anyMatch(other -> other.provides(service.name())))) {
                groups.add(group);
                kill(stage, group, tasks.remove());
            }
        });
    }

    private static void kill(Stage stage, Group group, String name) {
        RunningJob job = stage.jobs.of(group).running;
        List<Task> running = job.running().stream()
                .filter(group::has)
                .sorted(Comparator.comparing(Job::name))
                .flatMap(allocation -> Task.of(job.nomad(), allocation.id()).stream())
                .filter(task -> task.name().equals(name) && task.state().state().equals("running"))
                .toList();
        if (running.isEmpty()) {
            // It has ended with a task that it needs.
            return;
        }
        Task victim = running.get(stage.random.nextInt(running.size()));
        Optional<TaskState.Event> before = victim.reload().lastEvent("Terminated");
        stage.story.step("kill " + victim.description(), victim::kill);
        stage.waits.forCluster("the task has ended", Polling.SOON, Waits.that(() -> !victim.reload()
                .lastEvent("Terminated")
                .equals(before)));
        stage.hits(group);
        stage.tookEffect(victim.description() + " got SIGKILL and ended");
    }
}
