package io.nonet.client.nomad;

import org.jspecify.annotations.Nullable;

/**
 * Why an event stream has ended.
 *
 * @param lastIndex the Raft index of the last event that the listener got; 0 if there was none
 * @param cause the exception that ended it; null if there was none
 */
public record EventStreamEnd(
        Reason reason, long lastIndex, @Nullable RuntimeException cause) {

    public enum Reason {
        /** {@link EventStream#close} was called. */
        CLOSED,
        /** The server closed it normally. */
        SERVER_ENDED,
        /** The connection broke, or nothing arrived for too long. */
        CUT_OFF,
        /** The server sent something other than events, such as an error message, or events that lack fields. */
        NOT_EVENTS,
        /** The listener threw an exception. */
        LISTENER_FAILED
    }
}
