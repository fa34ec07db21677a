package io.nonet.jobs.internal.model;

import io.nonet.client.nomad.TaskState;
import io.nonet.client.nomad.TaskState.Event;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** What the events of a task say about its restarts. */
public final class TaskLives {
    private TaskLives() {}

    /** Whether {@code check_restart} has told the task to end. */
    public static boolean isRestartByCheck(Event event) {
        return event.type().equals("Restart Signaled") && event.displayMessage().contains("healthcheck");
    }

    /** How long Nomad waits before it starts the task again; empty unless it is waiting. */
    public static Optional<Duration> restartDelay(TaskState task) {
        List<Event> events = task.events();
        return events.stream()
                .skip(Math.max(0, events.size() - 1))
                .filter(event -> event.type().equals("Restarting"))
                .map(event -> Duration.ofNanos(Long.parseLong(event.details().getOrDefault("start_delay", "0"))))
                .findFirst();
    }
}
