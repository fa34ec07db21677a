package io.nonet.digitalocean.internal.ssh;

import io.nonet.digitalocean.internal.ssh.Streams.RemoteStream;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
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
    private final Supplier<Optional<Streams>> link;
    private final String host;
    private final int target;
    private final List<Socket> silent = new ArrayList<>();

    /** @param link is empty while the machine cannot be reached */
    Tunnel(Supplier<Optional<Streams>> link, String host, int target) throws IOException {
        this.link = link;
        this.host = host;
        this.target = target;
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
        Optional<Streams> through = link.get();
        if (through.isPresent()) {
            try (RemoteStream stream = through.get().connect(host, target)) {
                client.setTcpNoDelay(true);
                CountDownLatch sent = new CountDownLatch(1);
                SshAccess.inBackground("read on port " + port(), () -> send(client, stream, sent));
                stream.receiveAll(client.getOutputStream());
                client.shutdownOutput();
                sent.await();
            } catch (IOException | InterruptedException e) {
                LOG.trace("A connection to port {} has broken", port(), e);
                if (keepsSilent(client)) {
                    return;
                }
            }
        }
        close(client);
    }

    /** A machine that loses its power ends no connection, so the tunnel must not either. */
    private synchronized boolean keepsSilent(Socket client) {
        return link.get().isEmpty() && !listener.isClosed() && silent.add(client);
    }

    /** Ends the connections of the time before the machine was lost, as it does when it is back. */
    synchronized void endSilence() {
        silent.forEach(this::close);
        silent.clear();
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
        close(listener);
        endSilence();
    }

    private void close(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.debug("Cannot close a socket of port {}", port(), e);
        }
    }
}
