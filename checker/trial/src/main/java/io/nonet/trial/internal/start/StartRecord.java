package io.nonet.trial.internal.start;

import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.TaskState;
import io.nonet.jobs.internal.model.ServiceBlock;
import io.nonet.jobs.internal.model.TaskBlock;
import io.nonet.trial.internal.facts.TaskEvent;
import io.nonet.trial.internal.facts.TaskEvents;
import io.nonet.trial.internal.round.Group;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The evidence that an operator would look at if an allocation does not start: its events, logs and ports.
 *
 * @param allocations those of the instance, the newest last. All else is about the newest
 * @param logs by task
 * @param ports its ports on the client, by label
 * @param namedPorts the labels of those whose variable or number a task gets from the job file
 * @param exposedPorts those that the images of its tasks declare
 * @param processes by task, for those that have any
 * @param answers those of its failing checks
 */
public record StartRecord(
        Group group,
        List<Allocation> allocations,
        Map<String, TaskLog> logs,
        Map<String, Integer> ports,
        Set<String> namedPorts,
        Set<Integer> exposedPorts,
        Map<String, TaskProcesses> processes,
        List<CheckAnswer> answers) {
    public StartRecord {
        allocations = List.copyOf(allocations);
        logs = Map.copyOf(logs);
        ports = Map.copyOf(ports);
        namedPorts = Set.copyOf(namedPorts);
        exposedPorts = Set.copyOf(exposedPorts);
        processes = Map.copyOf(processes);
        answers = List.copyOf(answers);
    }

    public Allocation allocation() {
        return allocations.getLast();
    }

    /** Whether a task wants the processor or the disk, so that a busy host may hold it up. */
    public boolean isWorking() {
        return processes.isEmpty() || processes.values().stream().anyMatch(TaskProcesses::isWorking);
    }

    /** While Nomad restarts or stops its tasks, their ports and checks show nothing. Then those of an earlier look count. */
    public StartRecord after(StartRecord earlier) {
        boolean isDown = earlier.processes.keySet().stream()
                .anyMatch(task -> group.lastingTasks().contains(task) && !runs(task));
        return isDown && earlier.allocation().id().equals(allocation().id())
                ? new StartRecord(
                        group,
                        allocations,
                        logs,
                        earlier.ports,
                        earlier.namedPorts,
                        earlier.exposedPorts,
                        earlier.processes,
                        earlier.answers)
                : this;
    }

    /** Returns its failures and the responses to its checks, which an accepted finding may quote. Each line begins with a line break. */
    public String inNomadsWords() {
        return Stream.concat(
                        events().failedStarts().stream().map(TaskEvent::message),
                        answers.stream().map(CheckAnswer::output))
                .distinct()
                .map("\n"::concat)
                .collect(Collectors.joining());
    }

    TaskEvents events() {
        return TaskEvents.since(group, List.of(), allocations);
    }

    TaskLog log(String task) {
        return logs.getOrDefault(task, TaskLog.EMPTY);
    }

    boolean runs(String task) {
        return runs(allocation(), task);
    }

    /** Whether Nomad reports a task as running. */
    public static boolean runs(Allocation allocation, String task) {
        TaskState state = allocation.taskStates().get(task);
        return state != null && state.state().equals("running");
    }

    List<TaskProcesses.Socket> sockets(TaskBlock task) {
        TaskProcesses own = processes.get(task.name());
        return own == null ? List.of() : own.sockets();
    }

    /** The task that a service belongs to; or else the one that publishes its port, or the first main task. */
    TaskBlock taskOf(ServiceBlock service, String port) {
        List<TaskBlock> tasks = group.block().tasks();
        return tasks.stream()
                .filter(task -> task.publishedPorts().contains(port))
                .findFirst()
                .or(() -> service.task().flatMap(group::task))
                .or(() -> group.mainTasks().findFirst())
                .orElse(tasks.get(0));
    }
}
