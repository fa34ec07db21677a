package io.nonet.scenarios.trial;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.Machine;
import io.nonet.docker.SideContainer;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.config.MachineFile;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Opens TCP connections from the host to any address on the cluster's network. Its other end, {@code relay.pl}, runs in a container beside
 * the cluster, or on the first node where there are no such containers.
 */
final class Relay implements Dialer, AutoCloseable {
    private static final int PORT = 3100;
    private static final String SCRIPT = "/run/nonet-relay.pl";
    private static final Duration LIMIT = Duration.ofSeconds(10);

    private volatile InetSocketAddress address;
    private final List<Runnable> stops = new CopyOnWriteArrayList<>();
    /** The node that it runs on; empty if it is beside the cluster. */
    private Optional<NodeSpec> host = Optional.empty();

    private int connections;

    Relay(InetSocketAddress address, Runnable stop) {
        this.address = address;
        stops.add(stop);
    }

    /** @param connections how many may be open at once */
    static Relay start(Cluster cluster, int connections) {
        Machine machine = cluster.machine(cluster.topology().nodes().get(0));
        Optional<InetSocketAddress> loopback = machine.loopback(PORT);
        if (loopback.isEmpty()) {
            SideContainer container = SideContainer.start(
                    cluster,
                    "relay",
                    files(),
                    List.of("perl", SCRIPT, "0.0.0.0:" + PORT, Integer.toString(connections)),
                    PORT);
            try {
                return new Relay(container.address(PORT), container::close);
            } catch (RuntimeException | Error e) {
                container.close();
                throw e;
            }
        }
        Relay relay = new Relay(loopback.get(), () -> {});
        relay.connections = connections;
        relay.runOn(machine);
        return relay;
    }

    private static List<MachineFile> files() {
        return List.of(new MachineFile(SCRIPT, Scripts.text("relay.pl"), 0644));
    }

    private void runOn(Machine machine) {
        Runnable stop = () -> machine.exec(LIMIT, List.of("pkill", "-KILL", "-f", "^perl " + SCRIPT));
        // An earlier process may have left one.
        stop.run();
        machine.write(files());
        String start = "setsid --fork perl " + SCRIPT + " 127.0.0.1:" + PORT + " " + connections
                + " </dev/null >/dev/null 2>&1; /usr/local/lib/nonet/wait-for port " + PORT;
        machine.run(LIMIT, "cannot start the relay", List.of("sh", "-c", start));
        stops.add(stop);
        host = Optional.of(machine.node());
        address = machine.loopback(PORT).orElseThrow();
    }

    /** Opens new connections through another node if the relay runs on this one, which is about to lose power. */
    void leave(Cluster cluster, NodeSpec node) {
        if (host.equals(Optional.of(node))) {
            cluster.machines().stream()
                    .filter(other -> !other.node().equals(node))
                    .findFirst()
                    .ifPresent(this::runOn);
        }
    }

    /** Starts it again if it runs on a node, which was off. */
    void restart(Cluster cluster) {
        host.map(cluster::machine).ifPresent(this::runOn);
    }

    /** Whether the relay takes connections. */
    boolean answers() {
        try (Socket socket = socket(Duration.ZERO)) {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), 1));
            return true;
        } catch (IOException e) {
            return !(e instanceof FailedException);
        }
    }

    /**
     * A socket that connects through the relay. That throws a {@link ConnectException} if the other side refuses, a {@link
     * SocketTimeoutException} if it does not answer within 1.5 s, and a {@link FailedException} if the relay does not work.
     */
    @Override
    public Socket socket(Duration linger) {
        return new Socket(Proxy.NO_PROXY) {
            @Override
            public void connect(SocketAddress endpoint, int timeout) throws IOException {
                InetSocketAddress target = (InetSocketAddress) endpoint;
                String line =
                        target.getAddress().getHostAddress() + " " + target.getPort() + " " + linger.toSeconds() + "\n";
                int usualTimeout = getSoTimeout();
                int answer;
                try {
                    super.connect(address, (int) LIMIT.toMillis());
                    setTcpNoDelay(true);
                    setSoTimeout((int) LIMIT.toMillis());
                    getOutputStream().write(line.getBytes(US_ASCII));
                    answer = getInputStream().read();
                    setSoTimeout(usualTimeout);
                } catch (IOException e) {
                    // The caller closes the socket at its own time limit.
                    throw isClosed() && isConnected() ? e : new FailedException(e);
                }
                switch (answer) {
                    case '+' -> {}
                    case 'r' -> throw new ConnectException("refused");
                    case 't' -> throw new SocketTimeoutException("timeout");
                    default -> throw new FailedException(null);
                }
            }
        };
    }

    @Override
    public void close() {
        stops.forEach(Runnable::run);
    }

    /** The relay itself does not work, which says nothing about the service. */
    static final class FailedException extends IOException {
        static final String WORDS = "Nonet's relay into the cluster did not answer";
        private static final long serialVersionUID = 1L;

        FailedException(@Nullable Throwable cause) {
            super(WORDS, cause);
        }
    }
}
