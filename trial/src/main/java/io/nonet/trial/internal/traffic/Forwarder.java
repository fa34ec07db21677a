package io.nonet.trial.internal.traffic;

import io.nonet.jobs.internal.relay.Dialer;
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
final class Forwarder implements AutoCloseable {
    /** For programs that close their side as soon as they have sent their request. */
    private static final Duration LINGER = Duration.ofSeconds(10);

    /** A pool opens all its connections at once. */
    private static final int BACKLOG = 4096;

    private final ServerSocket server;
    private final Dialer dialer;
    private final Supplier<Optional<Target>> nextTarget;
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    Forwarder(Dialer dialer, Supplier<Optional<Target>> nextTarget) {
        this.dialer = dialer;
        this.nextTarget = nextTarget;
        try {
            this.server = new ServerSocket(0, BACKLOG, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot listen on the loopback address", e);
        }
        threads.execute(this::accept);
    }

    InetSocketAddress address() {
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
        Socket service = dialer.socket(LINGER);
        open.add(service);
        try (client;
                service) {
            Optional<Target> target = nextTarget.get();
            if (target.isPresent()) {
                service.connect(target.get().socketAddress());
                threads.execute(() -> copy(client, service));
                copy(service, client);
            }
        } catch (IOException | RejectedExecutionException e) {
            // The client sees a closed connection.
        } finally {
            open.removeAll(List.of(client, service));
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
