package io.nonet.trial.internal.store;

/**
 * The credentials with which Nonet may log in to a job's database.
 *
 * @param user empty if the protocol needs none
 * @param password empty if the job gives none
 * @param database or the virtual host; empty for none
 * @param tls for the protocols that have TLS. Nonet checks no certificate, since the server is the trial's own.
 */
record Login(String user, String password, String database, Tls tls) {
    enum Tls {
        IF_OFFERED,
        ALWAYS,
        NEVER
    }

    Login(String user, String password, String database) {
        this(user, password, database, Tls.IF_OFFERED);
    }

    Login with(Tls other) {
        return new Login(user, password, database, other);
    }

    Login in(String other) {
        return new Login(user, password, other, tls);
    }

    @Override
    public String toString() {
        return "[hidden]";
    }
}
