package io.nonet.docker.internal;

import io.nonet.cluster.internal.Gateways;
import io.nonet.stream.internal.RemoteStream;
import io.nonet.stream.internal.Splice;
import io.nonet.stream.internal.Streams;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Listens on a port of a container, and connects each caller to one target of this process. The container cannot name another. The port
 * refuses callers while the target does. It ends with its streams. Thread-safe.
 */
final class GatewayTunnel {
    private static final Logger LOG = LoggerFactory.getLogger(GatewayTunnel.class);
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final String name;
    private final Streams streams;
    private final String address;
    private final int port;
    private final Gateways.Target target;
    private final TargetWatch watch;
    private Optional<RemoteStream> listener = Optional.empty();

    private GatewayTunnel(String name, Streams streams, String address, int port, Gateways.Target target) {
        this.name = name;
        this.streams = streams;
        this.address = address;
        this.port = port;
        this.target = target;
        this.watch = new TargetWatch(name, target, this::setListening);
    }

    /** Returns once the container listens at the address. */
    static GatewayTunnel open(String name, Streams streams, String address, int port, Gateways.Target target)
            throws IOException {
        GatewayTunnel tunnel = new GatewayTunnel(name, streams, address, port, target);
        tunnel.setListening(true);
        tunnel.watch.start();
        streams.atEnd(tunnel.watch::close);
        return tunnel;
    }

    private synchronized void setListening(boolean listens) throws IOException {
        listener.ifPresent(RemoteStream::close);
        listener = listens ? Optional.of(streams.listen(address, port, LIMIT, this::carry)) : Optional.empty();
    }

    private void carry(RemoteStream caller) {
        try (Socket socket = connect()) {
            try {
                Splice.run(socket, caller);
            } catch (IOException e) {
                socket.setSoLinger(true, 0);
                throw e;
            } finally {
                if (!caller.hasSentData()) {
                    watch.noteSilentCall();
                }
            }
        } catch (IOException e) {
            LOG.trace("A connection to {} has broken", name, e);
            caller.reset();
        }
    }

    private Socket connect() throws IOException {
        try {
            return target.connect();
        } catch (IOException e) {
            watch.noteFailedCall();
            throw e;
        }
    }

    boolean isOpen() {
        return streams.areOpen();
    }

    Optional<Duration> sinceFirstRefusal() {
        return watch.sinceFirstRefusal();
    }
}
