package io.nonet.scenarios.workload;

import io.nonet.junit.Story;
import io.nonet.observe.Redaction;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A job file is wrong, or the clients cannot run its job. The message names the file and quotes Nomad, with the line. */
public final class JobFileException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private transient @Nullable String withValues;

    JobFileException(String message, Throwable cause) {
        super(message, cause);
    }

    public JobFileException(String message) {
        super(message);
    }

    /** The same without secrets. If it has any, it loses its causes, which a stack trace prints. */
    JobFileException without(Redaction redaction) {
        if (Stream.<Throwable>iterate(this, Objects::nonNull, Throwable::getCause)
                .map(Story::reason)
                .allMatch(reason -> redaction.apply(reason).equals(reason))) {
            return this;
        }
        JobFileException hidden = new JobFileException(redaction.apply(Story.reason(this)));
        hidden.withValues = reasonWithValues();
        return hidden;
    }

    /** The reason before secrets were removed: to find names in, never to show. */
    String reasonWithValues() {
        return withValues == null ? Story.reason(this) : withValues;
    }
}
