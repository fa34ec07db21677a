package io.nonet.histories.internal.judge;

/** The outcome of checking a history of client calls for consistency. */
public enum Ruling {
    /** All guarantees hold. */
    OK,
    /** A guarantee is violated. */
    VIOLATION,
    /** Undecided: time or memory ran out, or the history does not have enough information. */
    UNKNOWN
}
