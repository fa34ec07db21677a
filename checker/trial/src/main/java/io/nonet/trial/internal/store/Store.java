package io.nonet.trial.internal.store;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Set;

/**
 * A database or API of the user's job to which Nonet writes numbered test records, to detect lost data. It may have one instance or
 * several. Thread-safe. The messages of its errors may be shown.
 */
public interface Store {
    /** The number of the record that was written when the store was opened. Whoever has it is this store, or a copy. */
    long FIRST = 0;

    /** Returns a text such as {@code PostgreSQL}. */
    String protocol();

    /** Connects to one instance. */
    Session logIn(InetSocketAddress address) throws IOException;

    /** Whether this store or a copy of it answers at an address. It writes nothing there. */
    default boolean isAt(InetSocketAddress address) throws IOException {
        try (Session session = logIn(address)) {
            return session.hasStore();
        }
    }

    /** Whether a write has failed because its instance is a replica. */
    static boolean isReadOnly(IOException e) {
        return e instanceof Failure failure && failure.kind() == Failure.Kind.READ_ONLY;
    }

    /** A session is for one thread at a time. It is of no more use once a call has failed. */
    interface Session extends AutoCloseable {
        /** Returns only when the instance has acknowledged the record. */
        void write(long number) throws IOException;

        /** Returns those of the wanted records that it has, and perhaps others. */
        Set<Long> read(Set<Long> wanted) throws IOException;

        /** Whether the instance has this store or a copy of it. Changes nothing there. */
        default boolean hasStore() throws IOException {
            return read(Set.of(FIRST)).contains(FIRST);
        }

        /** Whether the other instances pass the writes that they take on to this one. */
        default boolean leads() throws IOException {
            return false;
        }

        @Override
        void close();
    }
}
