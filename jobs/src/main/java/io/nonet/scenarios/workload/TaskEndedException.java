package io.nonet.scenarios.workload;

/** A task of a new job has ended or cannot start. The message has the reason and the task's last output. */
public final class TaskEndedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    TaskEndedException(String message) {
        super(message);
    }
}
