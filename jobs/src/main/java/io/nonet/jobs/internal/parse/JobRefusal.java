package io.nonet.jobs.internal.parse;

import io.nonet.jobs.internal.model.Obstacle;
import io.nonet.junit.internal.FailureWords;
import io.nonet.observe.Redaction;
import io.nonet.scenarios.workload.JobFileException;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A {@link JobFileException} that also has its reason as an {@link Obstacle}, with the place in the file. */
public final class JobRefusal extends JobFileException {
    private static final long serialVersionUID = 1L;

    private final transient Obstacle obstacle;
    private transient @Nullable String withValues;

    public JobRefusal(Obstacle obstacle) {
        super(obstacle.text());
        this.obstacle = obstacle;
    }

    public JobRefusal(Obstacle obstacle, Throwable cause) {
        super(obstacle.text(), cause);
        this.obstacle = obstacle;
    }

    /** The reason of any such exception. It has no place in the file unless the exception is a refusal. */
    public static Obstacle obstacle(JobFileException failure) {
        return failure instanceof JobRefusal refusal ? refusal.obstacle : Obstacle.of(FailureWords.reason(failure));
    }

    /** Returns the exception itself if no secret is in it or its causes, and else one without the secrets and the causes. */
    public static JobFileException without(JobFileException failure, Redaction redaction) {
        if (Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                .map(FailureWords::reason)
                .allMatch(reason -> redaction.apply(reason).equals(reason))) {
            return failure;
        }
        JobRefusal hidden = new JobRefusal(obstacle(failure).changing(redaction::apply));
        hidden.withValues = reasonWithValues(failure);
        return hidden;
    }

    /** The reason as it was before {@link #without}. It is only for decisions, and must never be shown. */
    public static String reasonWithValues(JobFileException failure) {
        return failure instanceof JobRefusal refusal && refusal.withValues != null
                ? refusal.withValues
                : FailureWords.reason(failure);
    }
}
