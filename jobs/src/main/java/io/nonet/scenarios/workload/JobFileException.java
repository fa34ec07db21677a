package io.nonet.scenarios.workload;

import io.nonet.jobs.internal.model.Obstacle;
import io.nonet.junit.Story;
import io.nonet.observe.Redaction;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A job file is wrong, or the clients cannot run its job. The message names the file and quotes Nomad, with the line. */
public final class JobFileException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private transient @Nullable String withValues;
    private transient @Nullable Obstacle obstacle;

    public JobFileException(String message, Throwable cause) {
        super(message, cause);
    }

    public JobFileException(String message) {
        super(message);
    }

    JobFileException(Obstacle obstacle) {
        super(obstacle.text());
        this.obstacle = obstacle;
    }

    JobFileException(Obstacle obstacle, Throwable cause) {
        super(obstacle.text(), cause);
        this.obstacle = obstacle;
    }

    /** Returns the message as a value. */
    Obstacle obstacle() {
        return obstacle == null ? Obstacle.of(Story.reason(this)) : obstacle;
    }

    /** Returns a copy without secrets. If it has any, it loses its causes, which a stack trace prints. */
    JobFileException without(Redaction redaction) {
        if (Stream.<Throwable>iterate(this, Objects::nonNull, Throwable::getCause)
                .map(Story::reason)
                .allMatch(reason -> redaction.apply(reason).equals(reason))) {
            return this;
        }
        JobFileException hidden = new JobFileException(obstacle().changing(redaction::apply));
        hidden.withValues = reasonWithValues();
        return hidden;
    }

    /** The reason before secrets were removed: to find names in, never to show. */
    String reasonWithValues() {
        return withValues == null ? Story.reason(this) : withValues;
    }
}
