package io.nonet.trial.internal.disturb;

import io.nonet.client.nomad.TaskState;
import io.nonet.scenarios.workload.Polling;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.trial.internal.jobs.Waits;
import io.nonet.trial.internal.observe.Task;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.round.Trait;
import io.nonet.trial.internal.traffic.Leader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Sends SIGKILL to each lasting task of each group, in one of its instances. A replicated store loses its leader, and then another. */
final class KilledTask implements Disturber {
    @Override
    public Impact impact() {
        return Impact.of(Kind.CRASH, Trait.KILLS_TASK);
    }

    @Override
    public boolean suitsBatchJobs() {
        return true;
    }

    @Override
    public void run(Stage stage) {
        // One task of each group at once. Of groups that share a service it takes one, since the others answer for it.
        List<Group> groups = new ArrayList<>();
        stage.victims.aimAtTasks().forEach((group, tasks) -> {
            boolean isNeeded = group.services().stream()
                    .anyMatch(service -> groups.stream().anyMatch(other -> other.provides(service.name())));
            if (!tasks.isEmpty() && !isNeeded && kill(stage, group, tasks.element())) {
                groups.add(group);
                if (!stage.victims.hasMembersLeft(group)) {
                    tasks.remove();
                }
            }
        });
    }

    /** Returns whether it found the task running. */
    private static boolean kill(Stage stage, Group group, String name) {
        RunningJob job = stage.jobs.of(group).running;
        List<Task> running = job.running().stream()
                .filter(group::has)
                .sorted(Comparator.comparing(Phrases::name))
                .flatMap(allocation -> Task.of(job.nomad(), allocation.id()).stream())
                .filter(task -> task.name().equals(name) && task.state().state().equals("running"))
                .toList();
        if (running.isEmpty()) {
            // It has ended with a task that it needs.
            return false;
        }
        Optional<Leader> leader = stage.setup
                .clients()
                .leaderIn(group)
                .filter(own -> own.task().equals(name))
                .filter(own ->
                        running.stream().anyMatch(task -> task.allocation().id().equals(own.allocation())));
        List<Task> next = running.stream()
                .filter(task -> leader.isPresent() && stage.victims.isNext(group, leader.get(), task.allocation()))
                .toList();
        List<Task> choice = next.isEmpty() ? running : next;
        Task victim = choice.get(stage.victims.random.nextInt(choice.size()));
        leader.ifPresent(own -> stage.victims.hits(group, own, victim.allocation()));
        Optional<TaskState.Event> before = victim.reload().lastExit();
        stage.story.step("kill " + victim.description(), victim::kill);
        stage.waits.forCluster("the task has ended", Polling.SOON, Waits.that(() -> !victim.reload()
                .lastExit()
                .equals(before)));
        stage.victims.hits(group);
        stage.notes.tookEffect(victim.description() + " got SIGKILL and ended");
        return true;
    }
}
