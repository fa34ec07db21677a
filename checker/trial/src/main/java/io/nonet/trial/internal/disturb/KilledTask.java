package io.nonet.trial.internal.disturb;

import io.nonet.client.nomad.TaskState;
import io.nonet.jobs.internal.steps.Task;
import io.nonet.scenarios.workload.Polling;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.trial.internal.jobs.Waits;
import io.nonet.trial.internal.round.DisturbanceEffect;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.round.Impact;
import io.nonet.trial.internal.round.Kind;
import io.nonet.trial.internal.round.Phrases;
import io.nonet.trial.internal.traffic.Leader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A disturbance that sends SIGKILL to each long-running task, in one allocation of each group. In a replicated database it kills the leader
 * first, and then another member.
 */
final class KilledTask implements DisturbanceAction {
    @Override
    public Impact impact() {
        return Impact.of(Kind.CRASH, DisturbanceEffect.KILLS_TASK);
    }

    @Override
    public boolean suitsBatchJobs() {
        return true;
    }

    @Override
    public void run(RoundContext context) {
        // One task of each group at once. Of groups that share a service it takes one, since the others answer for it.
        List<Group> groups = new ArrayList<>();
        context.victims.aimAtTasks().forEach((group, tasks) -> {
            boolean isNeeded = group.services().stream()
                    .anyMatch(service -> groups.stream().anyMatch(other -> other.provides(service.name())));
            if (!tasks.isEmpty() && !isNeeded && kill(context, group, tasks.element())) {
                groups.add(group);
                if (!context.victims.hasMembersLeft(group)) {
                    tasks.remove();
                }
            }
        });
    }

    /** Returns whether it found the task running. */
    private static boolean kill(RoundContext context, Group group, String name) {
        RunningJob job = context.jobs.of(group).running;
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
        Optional<Leader> leader = context.setup
                .clients()
                .leaderIn(group)
                .filter(own -> own.task().equals(name))
                .filter(own ->
                        running.stream().anyMatch(task -> task.allocation().id().equals(own.allocation())));
        List<Task> next = running.stream()
                .filter(task -> leader.isPresent() && context.victims.isNext(group, leader.get(), task.allocation()))
                .toList();
        List<Task> choice = next.isEmpty() ? running : next;
        Task victim = choice.get(context.victims.random.nextInt(choice.size()));
        leader.ifPresent(own -> context.victims.hits(group, own, victim.allocation()));
        Optional<TaskState.Event> before = victim.reload().lastExit();
        context.story.step("kill " + victim.description(), victim::kill);
        context.waits.forCluster(
                "the task has ended",
                Polling.SOON,
                Waits.that(() -> !victim.reload().lastExit().equals(before)));
        context.victims.hits(group);
        context.notes.tookEffect(victim.description() + " got SIGKILL and ended");
        return true;
    }
}
