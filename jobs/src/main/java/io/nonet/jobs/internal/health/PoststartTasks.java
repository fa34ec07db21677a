package io.nonet.jobs.internal.health;

import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.TaskState;
import io.nonet.jobs.internal.model.EventType;
import io.nonet.jobs.internal.model.JobModel;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Nomad calls an allocation healthy while its poststart task still runs, and fails the allocation when that task fails. */
public final class PoststartTasks {
    /** One that runs for longer may never be meant to end. */
    private static final Duration LONGEST = Duration.ofSeconds(30);

    private PoststartTasks() {}

    /** The first such task of a running allocation that may still fail, in words. */
    public static Optional<String> unfinished(JobModel job, List<Allocation> allocations, Instant now) {
        return allocations.stream()
                .filter(allocation -> !job.isBatch() && allocation.isMeantToRunAndDoes())
                .flatMap(allocation -> allocation.taskStates().entrySet().stream()
                        .filter(task -> isOne(job, allocation, task.getKey()) && mayFail(task.getValue(), now))
                        .map(task -> "the poststart task " + task.getKey() + " of " + allocation.name() + " on "
                                + allocation.nodeName() + " has not succeeded yet"
                                + EventType.FAILED_EXIT
                                        .lastIn(task.getValue())
                                        .map(exit -> " (it last ended with " + exit.displayMessage() + ")")
                                        .orElse("")))
                .findFirst();
    }

    public static boolean isOne(JobModel job, Allocation allocation, String task) {
        return job.tasksOf(allocation.taskGroup()).stream()
                .anyMatch(block -> block.name().equals(task)
                        && !block.lasts()
                        && block.hook().equals("poststart"));
    }

    private static boolean mayFail(TaskState task, Instant now) {
        Instant start = task.startedAt();
        return switch (task.state()) {
            case "dead" -> task.failed();
            case "running" -> start == null || now.isBefore(start.plus(LONGEST));
            default -> true;
        };
    }
}
