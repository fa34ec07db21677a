package io.nonet.histories.internal.judge;

import io.nonet.histories.internal.history.History;

/** Checks a recorded history of client calls for a consistency guarantee, such as linearizability. */
@FunctionalInterface
public interface Judge {
    /**
     * Judges the operations of a history; keys that were left out of it are ignored.
     *
     * @param budget used only by judges that compare operations with each other again and again; when it is used up, the result is
     *     {@link Ruling#UNKNOWN}, unless a violation was found
     */
    Judgement judge(History history, Budget budget);
}
