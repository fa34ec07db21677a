package io.nonet.jobs.internal.steps;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.Allocations.Output;
import io.nonet.client.nomad.NomadClient;
import io.nonet.client.nomad.TaskState;
import io.nonet.client.nomad.TaskState.Event;
import io.nonet.jobs.internal.model.EventType;
import io.nonet.scenarios.workload.RunningJob;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A task of an allocation, as Nomad's API shows it. */
public record Task(NomadClient nomad, Allocation allocation, String name, TaskState state) {
    /**
     * The only task of a group's only allocation.
     *
     * @throws AssertionError if the group has another number of allocations, or its client has reported another number of tasks
     */
    public static Task of(RunningJob job, String group) {
        List<Allocation> allocations = job.allocations().stream()
                .filter(allocation -> allocation.taskGroup().equals(group))
                .toList();
        if (allocations.size() != 1 || allocations.get(0).taskStates().size() != 1) {
            throw new AssertionError(
                    "Expected one allocation of " + job.id() + "." + group + " with one task, found " + allocations);
        }
        return tasks(job.cluster().nomad(), allocations.get(0)).get(0);
    }

    /** All tasks of an allocation, with their current state. */
    public static List<Task> of(NomadClient nomad, String allocation) {
        return tasks(nomad, nomad.allocations().read(allocation).orElseThrow());
    }

    /** One task of an allocation, with its current state. */
    public static Task named(NomadClient nomad, Allocation allocation, String name) {
        return of(nomad, allocation.id()).stream()
                .filter(task -> task.name.equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** The events that it has had since this state was read. */
    public List<Event> newEvents() {
        return reload().state.events().stream()
                .filter(event -> !state.events().contains(event))
                .toList();
    }

    private static List<Task> tasks(NomadClient nomad, Allocation allocation) {
        return allocation.taskStates().entrySet().stream()
                .map(task -> new Task(nomad, allocation, task.getKey(), task.getValue()))
                .toList();
    }

    /**
     * Checks that all tasks of these allocations exited when Nomad stopped them, and were not killed.
     *
     * @throws AssertionError if a task was killed, or there is no allocation
     */
    public static void requireGracefulShutdown(NomadClient nomad, List<Allocation> allocations) {
        assertThat(allocations)
                .as("tasks that should have exited with code 0 when Nomad stopped them")
                .isNotEmpty()
                .flatExtracting(allocation -> of(nomad, allocation.id()))
                .hasSizeGreaterThanOrEqualTo(allocations.size())
                .allMatch(Task::exitedGracefully);
    }

    /** Returns a text such as {@code task server of web.web[0] on nomad-client-1}. */
    public String description() {
        return "task " + name + " of " + allocation.name() + " on " + allocation.nodeName();
    }

    public void kill() {
        nomad.allocations().signal(allocation.id(), name, "SIGKILL");
    }

    public Task reload() {
        Allocation now = nomad.allocations().read(allocation.id()).orElseThrow();
        return new Task(nomad, now, name, requireNonNull(now.taskStates().get(name), name));
    }

    /** Whether the task exited with code 0 and was not killed. */
    public boolean exitedGracefully() {
        Map<String, String> end = lastExit().map(Event::details).orElse(Map.of());
        return "0".equals(end.get("exit_code")) && "0".equals(end.get("signal"));
    }

    public List<String> output() {
        return lines(Output.STDOUT);
    }

    public List<String> errors() {
        return lines(Output.STDERR);
    }

    private List<String> lines(Output output) {
        return nomad.allocations().logs(allocation.id(), name, output).lines().toList();
    }

    /** When Nomad told the task to stop, after the group's {@code shutdown_delay}; empty if it did not. */
    public Optional<Instant> stopRequestedAt() {
        return state.events().stream()
                .filter(EventType.KILLING::matches)
                .findFirst()
                .map(Event::time);
    }

    /** The types of the task's events, the oldest first. */
    public List<String> events() {
        return state.events().stream().map(Event::type).toList();
    }

    public Optional<Event> lastExit() {
        return EventType.EXIT.lastIn(state);
    }

    public Optional<Event> lastEvent(String type) {
        return state.events().stream()
                .filter(event -> event.type().equals(type))
                .reduce((earlier, later) -> later);
    }

    /** Details of the last event of this type; empty without one. */
    public Map<String, String> lastDetails(String type) {
        return lastEvent(type).map(Event::details).orElse(Map.of());
    }

    /** The last exit code; empty if the task never ended. */
    public String exitCode() {
        return lastExit().map(Event::details).orElse(Map.of()).getOrDefault("exit_code", "");
    }

    @Override
    public String toString() {
        return name + " of " + allocation.name() + " on " + requireNonNull(allocation.nodeName()) + ", "
                + allocation.clientStatus() + ": " + events();
    }
}
