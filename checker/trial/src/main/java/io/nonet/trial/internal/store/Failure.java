package io.nonet.trial.internal.store;

import io.nonet.trial.internal.round.Requests;
import java.io.IOException;
import java.io.Serial;

/** A failed call to a job's database, described in Nonet's own words. It has no cause, since the words of a client or server may quote a secret. */
public final class Failure extends IOException {
    @Serial
    private static final long serialVersionUID = 1L;

    enum Kind {
        /** No answer in this protocol, or the server cannot serve at the moment. */
        UNAVAILABLE,
        LOGIN_REFUSED,
        NO_DATABASE,
        READ_ONLY,
        /** The server only passes messages on. */
        KEEPS_NOTHING,
        /** The server is up, and does not do what was asked. */
        REJECTED
    }

    private final Kind kind;
    private final String words;

    private Failure(Kind kind, String words) {
        super(words);
        this.kind = kind;
        this.words = words;
    }

    static Failure unavailable(String words) {
        return new Failure(Kind.UNAVAILABLE, words);
    }

    static Failure rejected(String words) {
        return new Failure(Kind.REJECTED, words);
    }

    static Failure closed() {
        return unavailable(Requests.CLOSED);
    }

    static Failure startingOrStopping() {
        return unavailable("the server is starting or stopping");
    }

    static Failure loginRefused() {
        return new Failure(Kind.LOGIN_REFUSED, "login refused");
    }

    static Failure noDatabase() {
        return new Failure(Kind.NO_DATABASE, "the job's database does not exist");
    }

    static Failure readOnly() {
        return new Failure(Kind.READ_ONLY, "the server is read-only");
    }

    /** An HTTP server has sent a write elsewhere, as a follower does. */
    public static Failure redirected(int status) {
        return new Failure(Kind.READ_ONLY, Integer.toString(status));
    }

    static Failure keepsNothing() {
        return new Failure(Kind.KEEPS_NOTHING, "the server keeps no messages");
    }

    static Failure notAllowed() {
        return rejected("the job's user may not write");
    }

    static Failure full() {
        return rejected("the server is out of disk or memory");
    }

    Kind kind() {
        return kind;
    }

    String words() {
        return words;
    }
}
