package io.nonet.trial.internal.observe;

import io.nonet.client.nomad.Allocation;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.Machines;
import io.nonet.jobs.internal.image.TaskImages;
import io.nonet.jobs.internal.model.EventType;
import io.nonet.jobs.internal.model.GroupBlock;
import io.nonet.jobs.internal.model.PortBlock;
import io.nonet.trial.internal.jobs.CheckAnswers;
import io.nonet.trial.internal.jobs.TrialJob;
import io.nonet.trial.internal.round.Group;
import io.nonet.trial.internal.start.StartRecord;
import io.nonet.trial.internal.start.TaskLog;
import io.nonet.trial.internal.start.TaskProcesses;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Collects the evidence about a starting allocation, such as its logs, ports and checks. What a client does not tell is left empty. */
public final class StartReader {
    private StartReader() {}

    /** Takes the allocations of one instance, the newest last. */
    public static StartRecord read(TrialJob job, Group group, List<Allocation> allocations) {
        Allocation newest = allocations.getLast();
        Map<String, TaskLog> logs = new HashMap<>();
        newest.taskStates().forEach((task, state) -> {
            if (EventType.STARTED.isIn(state)) {
                logs.put(task, TaskLogReader.log(job.running, newest, task));
            }
        });
        if (!newest.isRunning()) {
            return new StartRecord(group, allocations, logs, Map.of(), Set.of(), Set.of(), Map.of(), List.of());
        }
        return new StartRecord(
                group,
                allocations,
                logs,
                job.running.nomad().allocations().ports(newest.id()),
                namedPorts(group.block()),
                group.mainTasks()
                        .flatMap(task -> TaskImages.config(task).stream())
                        .flatMap(image -> image.ports().stream())
                        .collect(Collectors.toSet()),
                processes(job.running.cluster().machines(), newest),
                CheckAnswers.of(job.running, newest));
    }

    private static Set<String> namedPorts(GroupBlock group) {
        Set<String> named = new HashSet<>();
        for (PortBlock port : group.ports()) {
            int number = port.to() > 0 ? port.to() : port.number();
            if (group.tasks().stream().anyMatch(task -> task.namesPort(port.label(), number))) {
                named.add(port.label());
            }
        }
        return named;
    }

    private static Map<String, TaskProcesses> processes(Machines machines, Allocation allocation) {
        try {
            return Processes.byTask(machines, allocation);
        } catch (MachineException e) {
            return Map.of();
        }
    }
}
