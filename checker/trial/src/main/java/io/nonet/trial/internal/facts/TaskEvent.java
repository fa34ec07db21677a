package io.nonet.trial.internal.facts;

import static java.util.Objects.requireNonNullElse;

import io.nonet.client.nomad.Allocation;
import io.nonet.client.nomad.TaskState.Event;
import io.nonet.jobs.internal.model.EventType;
import io.nonet.trial.internal.round.Phrases;
import java.time.Instant;

/**
 * An event that Nomad has recorded for a task, with its allocation, and whether Nonet has brought it about.
 *
 * @param wasAsked whether Nomad or Nonet had just told the task to end
 */
public record TaskEvent(Allocation allocation, String task, Event event, boolean wasAsked) {
    public boolean is(EventType type) {
        return type.matches(event);
    }

    public boolean isOf(Allocation other) {
        return allocation.id().equals(other.id());
    }

    /** Whether the task has ended without being told to. */
    public boolean isOwnExit() {
        return is(EventType.EXIT) && !wasAsked;
    }

    public Instant time() {
        return requireNonNullElse(event.time(), Instant.EPOCH);
    }

    public String message() {
        return event.displayMessage();
    }

    public String subject() {
        return "task " + task + " of " + Phrases.name(allocation);
    }
}
