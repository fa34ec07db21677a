package io.nonet.histories.internal.history;

import io.nonet.support.internal.WrongInput;
import java.io.Serial;
import org.jspecify.annotations.Nullable;

/** A file has no history that can be judged. The message says where, and why. */
public final class HistoryException extends RuntimeException implements WrongInput {
    @Serial
    private static final long serialVersionUID = 1L;

    HistoryException(@Nullable String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
