package io.nonet.trial.internal.store;

/**
 * What a client may log in with.
 *
 * @param user empty if the protocol needs none
 * @param password empty if the job gives none
 * @param database or the virtual host; empty for none
 */
record Login(String user, String password, String database) {
    Login in(String other) {
        return new Login(user, password, other);
    }

    @Override
    public String toString() {
        return "[hidden]";
    }
}
