package io.nonet.stream.internal;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A port on this computer's loopback address, whose connections lead to an address that a machine reaches. Thread-safe. */
public final class Tunnel implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Tunnel.class);
    private static final int BACKLOG = 1024;

    /** Linux has asked three times by then. */
    private static final Duration TO_CONNECT = Duration.ofMillis(3500);

    /** The callers have limits of their own. */
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    private final ServerSocket listener = new ServerSocket(0, BACKLOG, InetAddress.ofLiteral("127.0.0.1"));
    private final Supplier<Optional<Way>> way;
    private final Set<Socket> clients = ConcurrentHashMap.newKeySet();
    private final boolean outlastsLoss;

    /** Where a new connection goes. */
    public record Way(Streams through, String address, int port) {}

    /**
     * Listens on a free port.
     *
     * @param way is asked for each connection, which is closed if it is empty
     * @param outlastsLoss whether connections go silent if their streams are lost, as if the machine had lost its power; else they end
     */
    public Tunnel(Supplier<Optional<Way>> way, boolean outlastsLoss) throws IOException {
        this.way = way;
        this.outlastsLoss = outlastsLoss;
        Thread.startVirtualThread(this::listen);
    }

    public int port() {
        return listener.getLocalPort();
    }

    private void listen() {
        while (!listener.isClosed()) {
            try {
                Socket client = listener.accept();
                clients.add(client);
                Thread.startVirtualThread(() -> carry(client));
            } catch (IOException e) {
                LOG.trace("Port {} took no connection", port(), e);
            }
        }
    }

    private void carry(Socket client) {
        try {
            Optional<Way> to = way.get();
            if (to.isPresent()) {
                RemoteStream stream =
                        to.get().through().connect(to.get().address(), to.get().port());
                Splice.run(client, stream, () -> stream.awaitConnected(TO_CONNECT, PATIENCE));
            }
        } catch (IOException | RuntimeException e) {
            LOG.trace("A connection to port {} has broken", port(), e);
            if (e instanceof LostException && outlastsLoss && way.get().isEmpty()) {
                return;
            }
        }
        clients.remove(client);
        close(client);
    }

    /** Ends all open connections, as a machine does that has restarted. */
    public void endConnections() {
        for (Socket client : List.copyOf(clients)) {
            clients.remove(client);
            close(client);
        }
    }

    @Override
    public void close() {
        close(listener);
        endConnections();
    }

    private void close(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.debug("Cannot close a socket of port {}", port(), e);
        }
    }
}
