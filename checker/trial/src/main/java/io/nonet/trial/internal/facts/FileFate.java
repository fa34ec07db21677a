package io.nonet.trial.internal.facts;

/** What became of a file. */
public enum FileFate {
    /** Data whose process went on, or in a storage whose files the new process uses. */
    TAKEN_UP,
    /** Data that the replacement does not have. */
    LEFT_BEHIND,
    /** Data that is still there, while the replacement works on a new copy beside it. */
    NOT_USED,
    /** Data that is still there beside a new copy, where both copies have their container's host name in their path. */
    NAMED_AFTER_HOST,
    /** Data that is smaller or gone since a restart, while nothing beside it has taken its place. */
    SHRUNK,
    /** The replacement did not get it, and it may be data. */
    MAYBE_LEFT_BEHIND,
    /** Data in a storage that is still there, with no sign that the replacement uses it. */
    MAYBE_NOT_USED,
    /** The replacement does not have it, and it is no data. */
    NO_DATA
}
