package io.nonet.trial.internal.facts;

/** A kind of trouble that a task group has shown during a disturbance. Advice on the group's settings depends on these. */
public enum Symptom {
    /** Its requests have failed. Without any: it had no healthy instance. */
    FAILED,
    /** No client got an answer for too long. */
    SILENT,
    /** The job did not get all its allocations back. */
    NOT_RECOVERED,
    ON_ONE_CLIENT,
    /** A second instance would do no harm, not even for a moment. */
    MAY_HAVE_TWIN,
    NO_REQUESTS,
    /** Some instance has served all the time, however many Nomad has stopped at once. */
    KEPT_SERVING,
    /** More instances would be on the client that was away, too. */
    PINNED,
    /** Its peers do not answer in place of a writer that is no longer listed. */
    ONE_WRITER
}
