package io.nonet.chaos.internal.history;

import java.io.Serial;
import org.jspecify.annotations.Nullable;

/** A file has no history that can be judged. The message says where, and why. */
public final class HistoryException extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    HistoryException(@Nullable String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
