package io.nonet.chaos.internal.schedule;

import io.nonet.support.internal.WrongInput;
import java.io.Serial;
import org.jspecify.annotations.Nullable;

/** A file is not a valid schedule. The message says which file, where in it, and why. */
public final class ScheduleFileException extends RuntimeException implements WrongInput {
    @Serial
    private static final long serialVersionUID = 1L;

    ScheduleFileException(String where, String problem, @Nullable Throwable cause) {
        super(where + " is not a valid schedule: " + problem, cause);
    }
}
