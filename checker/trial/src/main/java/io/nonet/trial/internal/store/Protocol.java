package io.nonet.trial.internal.store;

import io.nonet.trial.internal.round.Writes.Weakness;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The client for one kind of database server, through which Nonet writes and reads numbered test records to detect lost data.
 * {@link Database} lists them all.
 *
 * <p>Calls throw what their client throws, and {@link #explain} puts that into Nonet's words. They need no time limits and need not
 * close what they open, since {@link SessionSocket} does both.
 */
interface Protocol {
    /** Returns a text such as {@code PostgreSQL}. */
    String name();

    boolean isServedBy(RunningTask task);

    /** Whether a port that answers a check in HTTP may also take the records. */
    default boolean isOverHttp() {
        return false;
    }

    /** The logins to try, the likeliest first; at least one. */
    List<Login> logins(RunningTask task);

    /** Connects and logs in. Sends no password before the server has answered in this protocol. */
    Session logIn(SessionSocket wire, Login login, Records records) throws Exception;

    /** What an exception of its client means; empty if the server said nothing. */
    Optional<Failure> explain(Exception thrown);

    /**
     * Where the records go.
     *
     * @param name of the table, key or queue: letters, digits and underscores
     * @param instances the number of the job's servers
     */
    record Records(String name, int instances) {}

    /** A connection that is logged in. For one thread at a time. */
    interface Session {
        /** Returns once the server has acknowledged the record. Creates the table or queue if it is missing. */
        void write(long number) throws Exception;

        /**
         * All records, which stay where they are; none if the table or queue is missing for certain. It creates nothing, since a proxy
         * may lead to anybody's server. It may add an end mark to the records' own queue, which only the trial's servers have.
         */
        Set<Long> read() throws Exception;

        /** See {@link Store.Session#hasStore}. Override it if a read adds a mark. */
        default boolean hasStore() throws Exception {
            return read().contains(Store.FIRST);
        }

        /** See {@link Store.Session#leads}. */
        default boolean leads() throws Exception {
            return false;
        }

        default Optional<Weakness> weakness() throws Exception {
            return Optional.empty();
        }

        default boolean looksLikeACache() throws Exception {
            return false;
        }

        void logOut() throws Exception;
    }
}
