package io.nonet.jobs.testing;

import io.nonet.jobs.internal.relay.Relay;
import io.nonet.scenarios.workload.Polling;
import io.nonet.topology.internal.Resources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;

/** The real relay, whose other end runs on this computer. */
public final class LocalRelay implements AutoCloseable {
    private static final String SECRET = "known-to-both-ends";

    private final InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), freePort());
    private final Process process;
    private final Relay relay;

    public LocalRelay() {
        try {
            process = new ProcessBuilder(
                            "perl", "-e", Resources.text(Relay.class, "relay.pl"), "127.0.0.1:" + address.getPort())
                    .start();
            process.getOutputStream().write((SECRET + "\n").getBytes(StandardCharsets.US_ASCII));
            process.getOutputStream().close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        relay = new Relay(address, SECRET, process::destroy);
        Polling.await("the relay", Polling.SOON).until(relay::answers);
    }

    public Relay relay() {
        return relay;
    }

    /** Where its other end listens. */
    public InetSocketAddress address() {
        return address;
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
        relay.close();
        process.onExit().join();
    }
}
