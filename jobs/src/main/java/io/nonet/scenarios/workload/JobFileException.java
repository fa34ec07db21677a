package io.nonet.scenarios.workload;

/** A job file is wrong, or the clients cannot run its job. The message names the file and quotes Nomad, with the line. */
public final class JobFileException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    JobFileException(String message, Throwable cause) {
        super(message, cause);
    }

    public JobFileException(String message) {
        super(message);
    }
}
