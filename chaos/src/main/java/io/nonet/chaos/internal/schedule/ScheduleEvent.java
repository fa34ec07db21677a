package io.nonet.chaos.internal.schedule;

import static java.util.Objects.requireNonNull;

import io.nonet.chaos.internal.schedule.Schedule.Entry;
import java.time.Duration;
import java.util.Optional;

/**
 * An event of a fault while a schedule runs.
 *
 * @param at the time since the start of the run
 * @param id of the fault; empty if it was not injected
 * @param words how it was verified, or why it failed
 */
public record ScheduleEvent(Duration at, Entry entry, Optional<String> id, What what, String words) {
    public ScheduleEvent {
        requireNonNull(at, "at");
        requireNonNull(entry, "entry");
        requireNonNull(id, "id");
        requireNonNull(what, "what");
        requireNonNull(words, "words");
    }

    public enum What {
        INJECTED,
        /** Its effect was verified. */
        PROVED,
        /** It had no visible effect. */
        VACUOUS,
        /** It could not be injected; nothing was changed. */
        NOT_INJECTED,
        /** It was healed, and this was verified. */
        HEALED,
        /** It could not be healed, or this could not be verified. */
        NOT_HEALED
    }
}
