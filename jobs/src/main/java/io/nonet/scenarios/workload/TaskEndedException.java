package io.nonet.scenarios.workload;

/** A wait for a job can no longer succeed, as when a task has ended for good. The message has the reason, and such a task's last output. */
public final class TaskEndedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public TaskEndedException(String message) {
        super(message);
    }
}
