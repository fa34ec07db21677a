package io.nonet.jobs.testing;

import io.nonet.jobs.internal.relay.Relay;
import io.nonet.stream.internal.LocalStreams;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;

/** The real relay, whose other end runs on this computer. */
public final class LocalRelay implements AutoCloseable {
    private final LocalStreams local = new LocalStreams();
    private final Relay relay = new Relay(local::current, _ -> false);

    public Relay relay() {
        return relay;
    }

    /** Lets its other end hang. */
    public void freeze() throws IOException {
        local.freeze();
    }

    /** A port of the loopback address on which nothing listens. */
    public static int freePort() {
        try (ServerSocket socket = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns once its other end is gone. */
    @Override
    public void close() {
        local.close();
    }
}
