package io.nonet.trial.internal.observe;

import io.nonet.cluster.Cluster;
import io.nonet.jobs.internal.relay.Relay;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells from the times of a sound control whether a host is too busy to judge a job on. Not thread-safe. */
public final class HostLoad {
    /** So many in a row: a job's own start takes the processors for a moment, too. */
    private static final int SAMPLES = 5;
    /** Then a program that needs half a second to start or to answer misses the usual limits. */
    private static final int TOO_SLOW = 8;

    private final Deque<Relay.Work> latest = new ArrayDeque<>();

    /** Measures it now, where nobody has watched. Returns words if the host is too busy. */
    public static Optional<String> measure(Cluster cluster) {
        HostLoad load = new HostLoad();
        try (Relay relay = Relay.start(cluster)) {
            return Stream.generate(relay::work)
                    .limit(SAMPLES)
                    .flatMap(work -> work.flatMap(load::add).stream())
                    .findFirst();
        }
    }

    /** Takes one more time. Returns words if the host is too busy. */
    Optional<String> add(Relay.Work work) {
        latest.addLast(work);
        if (latest.size() > SAMPLES) {
            latest.removeFirst();
        }
        long needed = latest.stream().mapToLong(one -> one.needed().toMillis()).sum();
        long taken = latest.stream().mapToLong(one -> one.taken().toMillis()).sum();
        return latest.size() == SAMPLES && taken > TOO_SLOW * needed
                ? Optional.of("a sound control beside it took " + taken / Math.max(1, needed)
                        + " times as long as on an idle computer")
                : Optional.empty();
    }
}
