package io.nonet.trial.internal.traffic;

import io.nonet.client.nomad.Allocation;
import io.nonet.cluster.internal.Machines;
import io.nonet.jobs.internal.model.PortBlock;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.scenarios.workload.RunningJob;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.store.RunningTask;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Tells which programs of one instance listen on a port of its group.
 *
 * @param labels the port as the job file names it, and those to which a sidecar passes its connections
 */
record Listeners(Machines machines, RunningJob job, Group group, Allocation allocation, List<String> labels) {
    List<RunningTask> tasks() {
        return RunningTask.of(machines, group.block(), allocation);
    }

    /** The tasks that may have the port. A container with a network of its own has only those that it publishes. */
    List<RunningTask> candidates() {
        List<String> publishers = group.block().tasks().stream()
                .filter(task -> task.publishedPorts().contains(labels.get(0)))
                .map(TaskBlock::name)
                .toList();
        return tasks().stream()
                .filter(task -> publishers.isEmpty() || publishers.contains(task.name()))
                .toList();
    }

    /** Returns the tasks that listen on the port, each with only the programs that do. */
    List<RunningTask> owners(List<RunningTask> tasks) {
        Map<String, Integer> outside = outside();
        return tasks.stream()
                .map(task -> task.behind(labels.stream()
                        .flatMap(label -> port(task, label, outside).stream())
                        .collect(Collectors.toSet())))
                .filter(task -> !task.ports().isEmpty())
                .toList();
    }

    /** The labels of the group's ports on which a task listens, if no other container can have the same number. */
    List<String> labelsOf(RunningTask task) {
        Map<String, Integer> outside = isIsolated(task) ? Map.of() : outside();
        return group.block().ports().stream()
                .map(PortBlock::label)
                .filter(label -> outside.containsKey(label)
                        && port(task, label, outside)
                                .filter(task.ports()::contains)
                                .isPresent())
                .toList();
    }

    /** As the task sees it. */
    private Optional<Integer> port(RunningTask task, String label, Map<String, Integer> outside) {
        boolean isMapped = group.block().isInBridge() || isIsolated(task);
        String port = isMapped ? task.port(label).orElse(group.block().innerPort(label)) : label;
        return port.matches("\\d{1,5}") ? Optional.of(Integer.valueOf(port)) : Optional.ofNullable(outside.get(port));
    }

    private Map<String, Integer> outside() {
        return job.nomad().allocations().ports(allocation.id());
    }

    private boolean isIsolated(RunningTask task) {
        return group.block().tasks().stream()
                .anyMatch(block ->
                        block.name().equals(task.name()) && group.block().isolates(block));
    }
}
