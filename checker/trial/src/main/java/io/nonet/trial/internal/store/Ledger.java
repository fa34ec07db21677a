package io.nonet.trial.internal.store;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Writes numbered test records to a job's database, remembers which were acknowledged, and tells how many of these are lost. Thread-safe. */
public final class Ledger {
    private final Store store;
    private final AtomicLong numbers = new AtomicLong(Store.FIRST);
    private final Set<Long> acknowledged = ConcurrentHashMap.newKeySet();

    /**
     * The writes that were acknowledged.
     *
     * @param lost those that no instance has
     * @param notEverywhere those that some instances have, and others lack
     */
    public record Count(int acknowledged, int lost, int notEverywhere) {}

    public Ledger(Store store) {
        this.store = store;
    }

    public Store store() {
        return store;
    }

    /** Writes the next record. */
    public void write(Store.Session session) throws IOException {
        long number = numbers.incrementAndGet();
        session.write(number);
        acknowledged.add(number);
    }

    /** Begins to read back what is acknowledged now, while writers go on. */
    public Reading reading() {
        return new Reading(Set.copyOf(acknowledged));
    }

    /** Forgets all writes so far, for a job that was started anew without its data. */
    public void forget() {
        acknowledged.clear();
    }

    /** The search for some records. It can be repeated while replicas catch up. For one thread. */
    public final class Reading {
        private final Set<Long> expected;
        private final Map<InetSocketAddress, Set<Long>> missing = new HashMap<>();
        private Set<Long> lost = Set.of();

        private Reading(Set<Long> expected) {
            this.expected = expected;
        }

        /**
         * Asks each address for what it has not shown yet.
         *
         * @throws IOException if one cannot be read, or there is none
         */
        public Count read(List<InetSocketAddress> addresses) throws IOException {
            if (addresses.isEmpty()) {
                throw Failure.unavailable("no instance to read from");
            }
            Set<Long> nowhere = new HashSet<>(expected);
            Set<Long> notEverywhere = new HashSet<>();
            for (InetSocketAddress address : addresses) {
                Set<Long> own = missing.computeIfAbsent(address, any -> new HashSet<>(expected));
                if (!own.isEmpty()) {
                    try (Store.Session session = store.logIn(address)) {
                        own.removeAll(session.read(Set.copyOf(own)));
                    }
                }
                nowhere.retainAll(own);
                notEverywhere.addAll(own);
            }
            lost = nowhere;
            return new Count(expected.size(), nowhere.size(), notEverywhere.size() - nowhere.size());
        }

        /** No later reading expects the records that the last read has found lost. */
        public void writeOff() {
            acknowledged.removeAll(lost);
        }
    }
}
