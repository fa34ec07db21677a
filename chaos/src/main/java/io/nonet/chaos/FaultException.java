package io.nonet.chaos;

import java.io.Serial;

/** A fault cannot be injected, has no effect, or cannot be healed. The message names the fault and what was seen. */
public sealed class FaultException extends RuntimeException permits VacuousFaultException {
    @Serial
    private static final long serialVersionUID = 1L;

    public FaultException(String message) {
        super(message);
    }

    public FaultException(String message, Throwable cause) {
        super(message, cause);
    }
}
