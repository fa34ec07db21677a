package io.nonet.trial.internal.disturb;

import io.nonet.jobs.internal.steps.Task;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.trial.internal.jobs.Waits;
import java.util.List;

/** Follows the tasks on machines that a disturbance powers off and on again. */
final class PowerLoss {
    private PowerLoss() {}

    static List<Task> tasksOn(RoundContext context, List<NodeSpec> nodes) {
        return context.jobs.all.stream()
                .flatMap(job -> nodes.stream()
                        .filter(node -> node.is(Role.NOMAD_CLIENT))
                        .flatMap(node -> job.running.runningOn(node).stream())
                        .flatMap(one -> Task.of(job.running.nomad(), one.id()).stream()))
                .filter(task -> task.state().state().equals("running"))
                .toList();
    }

    /** Until a client reports, the servers call its dead tasks running. */
    static void awaitNews(RoundContext context, List<Task> before) {
        context.waits.until(
                "Nomad knows that the tasks have ended",
                context.jobs.timers.recovery(),
                Waits.that(() -> before.stream().allMatch(task -> {
                    Task now = task.reload();
                    return now.allocation().isEnded()
                            || !now.state().events().equals(task.state().events());
                })));
    }
}
