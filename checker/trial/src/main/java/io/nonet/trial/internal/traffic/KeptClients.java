package io.nonet.trial.internal.traffic;

import io.nonet.cluster.internal.RepeatedWork;
import io.nonet.jobs.internal.relay.Target;
import io.nonet.trial.internal.round.KeptConnection;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Test clients that each keep one connection to one instance of a service, as a connection pool does. They use it until it ends, even if
 * the instance is no longer registered.
 */
final class KeptClients implements AutoCloseable {
    /** Servers close a connection that is idle for a second or two. */
    private static final Duration PAUSE = Duration.ofMillis(250);

    private static final int MOST = 12;

    private final Connector connector;
    private final Supplier<List<Target>> listed;
    private final LongSupplier nanos;
    private final Map<Target, Connection> open = new ConcurrentHashMap<>();
    private final Set<Target> taken = ConcurrentHashMap.newKeySet();
    private final Queue<KeptConnection> ended = new ConcurrentLinkedQueue<>();
    private final RepeatedWork asking;

    /** A client whose connections can stay open. */
    interface Connector {
        Connection connect(Target target) throws IOException;

        /** Why a request has failed, in words that may be shown. */
        String reason(IOException e);
    }

    /** A connection is for one thread at a time. */
    interface Connection extends AutoCloseable {
        /** Sends one request. Returns whether the server lets the connection stay open. */
        boolean ask() throws IOException;

        @Override
        void close();
    }

    KeptClients(Connector connector, Supplier<List<Target>> listed, int instances, LongSupplier nanos) {
        this.connector = connector;
        this.listed = listed;
        this.nanos = nanos;
        this.asking = RepeatedWork.start(
                PAUSE,
                Stream.<Runnable>generate(Client::new)
                        .limit(Math.min(instances, MOST))
                        .toList());
    }

    /** Whether an instance lets a connection stay open, and serves others meanwhile. */
    static boolean canKeep(Connector connector, Target target) {
        try (Connection first = connector.connect(target)) {
            boolean answers = first.ask();
            // The second answer shows that the connection has stayed open.
            if (!answers || !first.ask()) {
                return false;
            }
            try (Connection second = connector.connect(target)) {
                return second.ask();
            }
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns the connections that are open, and those that have ended since this moment of the timeline. */
    List<KeptConnection> since(long from) {
        return Stream.concat(
                        ended.stream().filter(one -> one.end().orElseThrow() >= from),
                        open.keySet().stream()
                                .map(target ->
                                        new KeptConnection(target.toString(), Optional.empty(), Optional.empty())))
                .toList();
    }

    @Override
    public void close() {
        try {
            asking.close();
        } finally {
            open.values().forEach(Connection::close);
        }
    }

    private final class Client implements Runnable {
        private Optional<Target> own = Optional.empty();

        @Override
        public void run() {
            own = own.or(() -> listed.get().stream().filter(taken::add).findFirst());
            own.ifPresent(this::ask);
        }

        private void ask(Target target) {
            Connection connection = open.get(target);
            // A connection that has never worked was not kept.
            boolean hasWorked = connection != null;
            Optional<String> error = Optional.empty();
            try {
                connection = connection == null ? connector.connect(target) : connection;
                if (connection.ask()) {
                    open.put(target, connection);
                    return;
                }
            } catch (IOException e) {
                error = Optional.of(connector.reason(e));
            }
            if (hasWorked) {
                ended.add(new KeptConnection(target.toString(), Optional.of(nanos.getAsLong()), error));
            }
            Optional.ofNullable(connection).ifPresent(Connection::close);
            open.remove(target);
            taken.remove(target);
            own = Optional.empty();
        }
    }
}
