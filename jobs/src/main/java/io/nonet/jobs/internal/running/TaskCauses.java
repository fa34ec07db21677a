package io.nonet.jobs.internal.running;

import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.TaskState;
import io.nonet.client.nomad.TaskState.Event;
import io.nonet.jobs.internal.model.EventType;
import io.nonet.scenarios.workload.RunningJob;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Picks the event of a task that says why it does not run. */
public final class TaskCauses {
    /** Types of events that say why a task does not run. */
    private static final Set<EventType> CAUSES = Set.of(
            EventType.EXIT,
            EventType.CANNOT_START,
            EventType.FAILED_VALIDATION,
            EventType.TEMPLATE_WAITS,
            EventType.TEMPLATE_FAILED,
            EventType.NO_VAULT_TOKEN);

    private TaskCauses() {}

    /** Why a task does not run: its last event that is no consequence of another, as {@code Restarting} is; or else its last event. */
    static Optional<Event> cause(TaskState task) {
        List<Event> events = task.events();
        return last(events.stream().filter(TaskCauses::isCause).toList()).or(() -> last(events));
    }

    /** Nomad's words for the first failure of a task in this allocation, with the task's last output. Empty if none has failed. */
    public static Optional<String> whyFailed(RunningJob job, Allocation allocation) {
        return new TreeMap<>(allocation.taskStates())
                .entrySet().stream()
                        .flatMap(task -> task.getValue().events().stream()
                                .filter(TaskCauses::isFailure)
                                .limit(1)
                                .map(event -> "Task " + task.getKey() + ": " + event.displayMessage()
                                        + (EventType.EXIT.matches(event)
                                                ? new TaskOutput(job, allocation, task.getKey()).afterItsEnd()
                                                : "")))
                        .findFirst();
    }

    private static boolean isFailure(Event event) {
        return EventType.FAILED_HOOK.matches(event)
                || (isCause(event) && !EventType.CLEAN_EXIT.matches(event) && !EventType.TEMPLATE_WAITS.matches(event));
    }

    static boolean isCause(Event event) {
        return CAUSES.stream().anyMatch(type -> type.matches(event));
    }

    static Optional<Event> last(List<Event> events) {
        return events.isEmpty() ? Optional.empty() : Optional.of(events.getLast());
    }
}
