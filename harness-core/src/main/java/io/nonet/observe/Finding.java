package io.nonet.observe;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Duration;
import java.util.Optional;

/**
 * Something that was found.
 *
 * @param id stable, such as {@code two-at-once}; {@code docs/generated/findings.md} lists them
 * @param kind {@link #FAILURE}, {@link #CAUSE} or {@link #NOTE}
 * @param duration how long it lasted, where that is known
 * @param location of the block that it is about; empty if that is not known
 * @param subject the block that it is about; empty if that is not known, and in runs of earlier releases
 */
public record Finding(
        String id,
        String kind,
        String text,
        @JsonProperty("durationNanos") Optional<Duration> duration,
        Optional<Call> call,
        Optional<Location> location,
        Optional<Subject> subject) {
    /** One that is about no call. */
    public Finding(String id, String kind, String text, Optional<Duration> duration) {
        this(id, kind, text, duration, Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** The kind of a reason why the job did not survive. */
    public static final String FAILURE = "failure";
    /** The kind of what Nomad or the job did that led to a failure. */
    public static final String CAUSE = "cause";
    /** The kind of what the job's team should know, whatever the verdict. */
    public static final String NOTE = "note";
    /** The id of the note that nothing showed whether the job works. */
    public static final String NOT_CHECKED = "not-checked";

    public Finding {
        requireNonNull(id, "id");
        requireNonNull(kind, "kind");
        requireNonNull(text, "text");
        requireNonNull(duration, "duration");
        requireNonNull(location, "location");
        requireNonNull(subject, "subject");
    }

    /** Whether it has this id, such as {@code outage}. */
    public boolean is(String id) {
        return this.id.equals(id);
    }

    /**
     * The dependency that a finding is about.
     *
     * @param from the caller's first service, or else its job and group
     * @param to the service that it calls
     */
    public record Call(String from, String to) {}
}
