package io.nonet.jobs.internal.running;

import io.nonet.client.nomad.TaskState;
import io.nonet.client.nomad.TaskState.Event;
import io.nonet.jobs.internal.model.EventType;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Picks the event of a task that says why it does not run. */
final class TaskCauses {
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

    static boolean isCause(Event event) {
        return CAUSES.stream().anyMatch(type -> type.matches(event));
    }

    static Optional<Event> last(List<Event> events) {
        return events.isEmpty() ? Optional.empty() : Optional.of(events.getLast());
    }
}
