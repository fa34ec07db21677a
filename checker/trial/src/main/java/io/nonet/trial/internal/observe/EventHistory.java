package io.nonet.trial.internal.observe;

import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.TaskState;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** Keeps all events of tasks. Nomad keeps only the last ten of each, which three restarts use up. */
final class EventHistory {
    private EventHistory() {}

    /** An allocation as it is now, with the events that it had earlier, too. */
    static Allocation merge(Allocation earlier, Allocation now) {
        Map<String, TaskState> tasks = new HashMap<>(earlier.taskStates());
        now.taskStates().forEach((name, state) -> tasks.merge(name, state, EventHistory::merge));
        return new Allocation(
                now.id(),
                now.evaluationId(),
                now.name(),
                now.nodeId(),
                now.nodeName(),
                now.jobId(),
                now.jobVersion(),
                now.taskGroup(),
                now.desiredStatus(),
                now.desiredDescription(),
                now.clientStatus(),
                now.clientDescription(),
                tasks,
                now.deploymentStatus(),
                now.deploymentId(),
                now.previousAllocation(),
                now.nextAllocation(),
                now.preemptedByAllocation(),
                now.job(),
                now.createTime(),
                now.modifyTime(),
                now.createIndex(),
                now.modifyIndex(),
                now.allocModifyIndex());
    }

    private static TaskState merge(TaskState earlier, TaskState now) {
        return new TaskState(
                now.state(),
                now.failed(),
                now.restarts(),
                now.startedAt(),
                now.finishedAt(),
                Stream.concat(
                                earlier.events().stream()
                                        .takeWhile(event -> !now.events().contains(event)),
                                now.events().stream())
                        .toList());
    }
}
