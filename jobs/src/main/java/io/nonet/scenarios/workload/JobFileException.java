package io.nonet.scenarios.workload;

import org.jspecify.annotations.Nullable;

/** A job file is wrong, or the clients cannot run its job. The message names the file and quotes Nomad, with the line. */
public class JobFileException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public JobFileException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    public JobFileException(String message) {
        super(message);
    }
}
