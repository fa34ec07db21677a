package io.nonet.jobs.internal.relay;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A port on the host's loopback address, which passes each connection on to the next instance of a service, or closes it. */
public final class Forwarder implements AutoCloseable {
    /** Says where connections go, and learns what became of them. Called by many threads. */
    public interface Choice {
        /** The instances to try for a new connection, until one takes it. */
        List<Target> inOrder();

        default void connected(Target target) {}

        default void failed(Target target, IOException why) {}
    }

    /** The time allowed for programs that close their side as soon as they have sent their request. */
    private static final Duration LINGER = Duration.ofSeconds(10);

    /** A pool opens all its connections at once. */
    private static final int BACKLOG = 4096;

    private final ServerSocket server;
    private final Dialer dialer;
    private final Choice choice;
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    /** Starts one on any free port, which tries one instance for each connection. */
    public Forwarder(Dialer dialer, Supplier<Optional<Target>> nextTarget) {
        this(0, dialer, () -> nextTarget.get().stream().toList());
        start();
    }

    /**
     * Takes a port. Connections wait until the {@link #start}.
     *
     * @param port 0 for any free one
     * @throws UncheckedIOException if it is taken, with the system's words
     */
    public Forwarder(int port, Dialer dialer, Choice choice) {
        this.dialer = dialer;
        this.choice = choice;
        try {
            this.server = new ServerSocket(port, BACKLOG, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    public void start() {
        threads.execute(this::accept);
    }

    public InetSocketAddress address() {
        return new InetSocketAddress(server.getInetAddress(), server.getLocalPort());
    }

    private void accept() {
        try {
            while (!server.isClosed()) {
                Socket client = server.accept();
                open.add(client);
                threads.execute(() -> forward(client));
            }
        } catch (IOException | RejectedExecutionException e) {
            // It was closed.
        }
    }

    private void forward(Socket client) {
        try (client) {
            client.setTcpNoDelay(true);
            for (Target target : choice.inOrder()) {
                if (forward(client, target)) {
                    return;
                }
            }
        } catch (IOException | RejectedExecutionException e) {
            // The client sees a closed connection.
        } finally {
            open.remove(client);
        }
    }

    /** Returns false if the instance did not take the connection. It has got none of the client's bytes then. */
    private boolean forward(Socket client, Target target) throws IOException {
        Socket service = dialer.socket(LINGER);
        open.add(service);
        try (service) {
            try {
                service.connect(target.socketAddress());
            } catch (IOException e) {
                if (server.isClosed()) {
                    throw e;
                }
                choice.failed(target, e);
                return false;
            }
            choice.connected(target);
            threads.execute(() -> copy(client, service));
            copy(service, client);
            return true;
        } finally {
            open.remove(service);
        }
    }

    private static void copy(Socket from, Socket to) {
        Closeable end = to::shutdownOutput;
        try (end) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            // One side has closed its connection.
        }
    }

    @Override
    public void close() {
        threads.shutdown();
        Stream.<Closeable>concat(Stream.of(server), open.stream()).forEach(socket -> {
            try {
                socket.close();
            } catch (IOException e) {
                // There is nothing else to do with it.
            }
        });
    }
}
