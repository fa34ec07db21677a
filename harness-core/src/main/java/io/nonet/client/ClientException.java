package io.nonet.client;

import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.URI;
import org.jspecify.annotations.Nullable;

/** A call to an agent's API failed; the subtypes say how. */
public abstract sealed class ClientException extends RuntimeException
        permits ApiException, ApiUnreachableException, UnexpectedAnswerException {

    private static final long serialVersionUID = 1L;

    private final ApiCallName call;

    ClientException(ApiCallName call, String what, @Nullable Throwable cause) {
        super(call + " " + what, cause);
        this.call = call;
    }

    /** For the record of a request: the answer's status, {@code timeout}, {@code refused} or {@code connection}. */
    public String inOneWord() {

        if (getCause() instanceof InterruptedIOException) {
            return "timeout";
        }
        return getCause() instanceof ConnectException ? "refused" : "connection";
    }

    /** Whether the agent answered, but without {@linkplain UnexpectedAnswerException#missingFields fields} that Nonet needs. */
    public boolean isIncompleteAnswer() {
        return false;
    }

    /** Throws this exception if it {@link #isIncompleteAnswer}. For code that passes over failed calls: asking again does not help then. */
    public final void throwIfIncompleteAnswer() {
        if (isIncompleteAnswer()) {
            throw this;
        }
    }

    /** The HTTP method, in capitals. */
    public final String method() {
        return call.method();
    }

    /** The agent that was asked: scheme, host and port. */
    public final URI base() {
        return call.base();
    }

    /** The path and query as sent, percent-encoded, beginning with a slash. */
    public final String path() {
        return call.path();
    }
}
