package io.nonet.digitalocean.ssh;

import io.nonet.digitalocean.ssh.Streams.RemoteStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A port on this computer's loopback address, whose connections lead to a machine. */
final class Tunnel {
    private static final Logger LOG = LoggerFactory.getLogger(Tunnel.class);
    private static final int BACKLOG = 1024;

    private final ServerSocket listener =
            new ServerSocket(0, BACKLOG, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}));
    private final Supplier<Optional<RemoteStream>> connect;

    /** @param connect is empty while the machine cannot be reached */
    Tunnel(Supplier<Optional<RemoteStream>> connect) throws IOException {
        this.connect = connect;
        SshAccess.inBackground("listen on port " + port(), this::listen);
    }

    int port() {
        return listener.getLocalPort();
    }

    private void listen() {
        while (!listener.isClosed()) {
            try {
                Socket client = listener.accept();
                SshAccess.inBackground("answer on port " + port(), () -> carry(client));
            } catch (IOException e) {
                LOG.trace("Port {} took no connection", port(), e);
            }
        }
    }

    private void carry(Socket client) {
        try (client;
                RemoteStream stream = connect.get().orElseThrow(ConnectException::new)) {
            client.setTcpNoDelay(true);
            CountDownLatch sent = new CountDownLatch(1);
            SshAccess.inBackground("read on port " + port(), () -> send(client, stream, sent));
            stream.receiveAll(client.getOutputStream());
            client.shutdownOutput();
            sent.await();
        } catch (IOException | InterruptedException e) {
            LOG.trace("A connection to port {} has broken", port(), e);
        }
    }

    private static void send(Socket client, RemoteStream stream, CountDownLatch done) {
        try {
            stream.sendAll(client.getInputStream());
        } catch (IOException e) {
            stream.close();
        } finally {
            done.countDown();
        }
    }

    void close() {
        try {
            listener.close();
        } catch (IOException e) {
            LOG.debug("Cannot close port {}", port(), e);
        }
    }
}
