package io.nonet.jobs.internal.relay;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Waiting;
import io.nonet.docker.internal.SideContainer;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Subnet;
import io.nonet.topology.config.internal.MachineFile;
import io.nonet.topology.internal.Resources;
import java.io.IOException;
import java.io.InterruptedIOException;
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
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Opens TCP connections from the host to any address on the cluster's network, and to no other. Its other end, {@code relay.pl}, runs in a container beside
 * the cluster, or on the first node where there are no such containers.
 */
public final class Relay implements Dialer, AutoCloseable {
    /** The {@link #reason} of a request whose connection was refused, or has broken. */
    public static final String CLOSED = "connection refused or closed";

    private static final String OUTSIDE = "not sent, since the address is outside the cluster";

    private static final int FIRST_PORT = 3100;

    /** The first and the number of the ports for {@link #startFor}. Nomad's dynamic ports begin after them. */
    private static final int OWN_PORTS = 10_000;
    /** The cluster and number of each running relay. Each takes the lowest free one, so it replaces one that an earlier process has left. */
    private static final Set<String> RUNNING = ConcurrentHashMap.newKeySet();
    /** Containers and logins often start with a limit of 1024 open files, which would be 500 connections. */
    private static final String MORE_FILES = "ulimit -n 65536 2>/dev/null || ulimit -n $(ulimit -Hn); ";

    private static final String SCRIPT = "/run/nonet-relay.pl";
    private static final Duration LIMIT = Duration.ofSeconds(10);

    private volatile InetSocketAddress address;
    private final List<Runnable> stops = new CopyOnWriteArrayList<>();
    /** The node that it runs on; empty if it is beside the cluster. */
    private volatile Optional<NodeSpec> host = Optional.empty();

    private final String secret;
    /** A job may register any address, such as that of a real server. */
    private Predicate<String> isInCluster = any -> false;

    private int port = FIRST_PORT;
    private final AtomicLong failures = new AtomicLong();

    /** One whose other end listens at this address, and has read this secret. */
    public Relay(InetSocketAddress address, String secret, Runnable stop) {
        this.secret = secret;
        this.address = address;
        stops.add(stop);
    }

    /** Starts a relay, and waits until it answers. A cluster can have several at once. */
    public static Relay start(Cluster cluster) {
        int number = IntStream.iterate(0, next -> next + 1)
                .filter(next -> RUNNING.add(cluster.name() + " " + next))
                .findFirst()
                .orElseThrow();
        return start(
                cluster,
                number == 0 ? "relay" : "relay-" + number,
                FIRST_PORT + number,
                () -> RUNNING.remove(cluster.name() + " " + number));
    }

    /** Starts a relay for a port on which this process listens. No other process has that, so none replaces this relay by its own. */
    public static Relay startFor(Cluster cluster, int hostPort) {
        return start(cluster, "forward-" + hostPort, OWN_PORTS + hostPort % OWN_PORTS, () -> {});
    }

    private static Relay start(Cluster cluster, String name, int port, Runnable stop) {
        Relay relay = new Relay(new InetSocketAddress(0), UUID.randomUUID().toString(), stop);
        relay.port = port;
        Optional<Subnet> subnet = cluster.topology().subnet();
        // The gateway is the host.
        relay.isInCluster = address ->
                subnet.filter(own -> own.contains(address) && !own.gateway().equals(address))
                                .isPresent()
                        || Machine.all(cluster).stream()
                                .anyMatch(machine -> machine.address().equals(address));
        try {
            relay.open(cluster, name);
            Waiting.await("an answer of Nonet's relay into the cluster")
                    .pollInterval(Duration.ofMillis(25))
                    .atMost(LIMIT.multipliedBy(2))
                    .until(relay::answers);
            return relay;
        } catch (RuntimeException | Error e) {
            relay.close();
            throw e;
        }
    }

    private void open(Cluster cluster, String name) {
        Machine machine = Machine.of(cluster, cluster.topology().nodes().get(0));
        if (machine.loopback(port).isPresent()) {
            runOn(machine);
            return;
        }
        SideContainer container = SideContainer.start(
                cluster,
                name,
                files(),
                List.of("sh", "-c", MORE_FILES + "exec perl " + SCRIPT + " 0.0.0.0:" + port + " <" + secretFile()),
                port);
        stops.add(0, container::close);
        address = container.address(port);
    }

    private List<MachineFile> files() {
        return List.of(
                new MachineFile(SCRIPT, Resources.text(Relay.class, "relay.pl"), 0644),
                new MachineFile(secretFile(), secret + "\n", 0600));
    }

    private String secretFile() {
        return "/run/nonet-relay-" + port + ".secret";
    }

    private void runOn(Machine machine) {
        Runnable stop =
                () -> machine.exec(LIMIT, List.of("pkill", "-KILL", "-f", "^perl " + SCRIPT + " 127.0.0.1:" + port));
        // An earlier process may have left one.
        stop.run();
        machine.write(files());
        String start = MORE_FILES + "setsid --fork perl " + SCRIPT + " 127.0.0.1:" + port + " <" + secretFile()
                + " >/dev/null 2>&1; /usr/local/lib/nonet/wait-for port " + port;
        machine.run(LIMIT, "cannot start the relay", List.of("sh", "-c", start));
        stops.add(0, stop);
        host = Optional.of(machine.node());
        address = machine.loopback(port).orElseThrow();
    }

    /** Opens new connections through another node if the relay runs on this one, which is about to lose power. */
    public void leave(Cluster cluster, NodeSpec node) {
        if (host.equals(Optional.of(node))) {
            Machine.all(cluster).stream()
                    .filter(other -> !other.node().equals(node))
                    .findFirst()
                    .ifPresent(this::runOn);
        }
    }

    /** Starts it again if it runs on a node, which was off. */
    public void restart(Cluster cluster) {
        host.map(node -> Machine.of(cluster, node)).ifPresent(this::runOn);
    }

    /** How often it has not answered, to whichever client. */
    public long failures() {
        return failures.get();
    }

    /** Whether the relay takes connections. */
    public boolean answers() {
        try (Socket socket = socket(Duration.ZERO)) {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), 1));
            return true;
        } catch (IOException e) {
            return !(e instanceof FailedException);
        }
    }

    /**
     * A socket that connects through the relay. That throws a {@link ConnectException} if the other side refuses or is outside the cluster, a
     * {@link SocketTimeoutException} if it does not answer within 1.5 s, and a {@link FailedException} if the relay does not work.
     */
    @Override
    public Socket socket(Duration linger) {
        return new Socket(Proxy.NO_PROXY) {
            @Override
            public void connect(SocketAddress endpoint, int timeout) throws IOException {
                InetSocketAddress target = (InetSocketAddress) endpoint;
                String to = target.getAddress().getHostAddress();
                if (!target.getAddress().isLoopbackAddress() && !isInCluster.test(to)) {
                    throw new ConnectException(OUTSIDE);
                }
                String line = secret + " " + to + " " + target.getPort() + " " + linger.toSeconds() + "\n";
                int usualTimeout = getSoTimeout();
                boolean wasHeard = false;
                int answer;
                try {
                    super.connect(address, (int) LIMIT.toMillis());
                    setTcpNoDelay(true);
                    setSoTimeout((int) LIMIT.toMillis());
                    getOutputStream().write(line.getBytes(US_ASCII));
                    wasHeard = getInputStream().read() == '.';
                    answer = getInputStream().read();
                    setSoTimeout(usualTimeout);
                } catch (IOException e) {
                    // The caller closes the socket at its own time limit.
                    throw isClosed() && wasHeard ? e : failed(e);
                }
                switch (answer) {
                    case '+' -> {}
                    case 'r' -> throw new ConnectException("refused");
                    case 't' -> throw new SocketTimeoutException("timeout");
                    default -> throw failed(null);
                }
            }
        };
    }

    /**
     * A fixed piece of work that the relay's other end has done.
     *
     * @param needed the processor's time for it
     * @param taken how long that lasted there
     * @param toSave how long it then waited until a byte was on the disk
     */
    public record Work(Duration needed, Duration taken, Duration toSave) {}

    /** Has its other end do a little work; empty if that does not answer. */
    public Optional<Work> work() {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(address, (int) LIMIT.toMillis());
            socket.setSoTimeout((int) LIMIT.toMillis());
            socket.getOutputStream().write((secret + " work\n").getBytes(US_ASCII));
            Matcher answer = Pattern.compile("(\\d+) (\\d+) (\\d+)\n")
                    .matcher(new String(socket.getInputStream().readAllBytes(), US_ASCII));
            return answer.matches()
                    ? Optional.of(new Work(
                            Duration.ofMillis(Long.parseLong(answer.group(1))),
                            Duration.ofMillis(Long.parseLong(answer.group(2))),
                            Duration.ofMillis(Long.parseLong(answer.group(3)))))
                    : Optional.empty();
        } catch (IOException e) {
            // On a node it may have lost its power.
            boolean isStalled = e instanceof SocketTimeoutException && host.isEmpty();
            return Optional.of(new Work(Duration.ZERO, LIMIT, Duration.ZERO)).filter(any -> isStalled);
        }
    }

    private FailedException failed(@Nullable Throwable cause) {
        failures.incrementAndGet();
        return new FailedException(cause);
    }

    /** Why a request has got no answer, such as {@code timeout}. */
    public static String reason(IOException e) {
        // OkHttp wraps what happens at its time limit.
        if (e instanceof FailedException || e.getCause() instanceof FailedException) {
            return FailedException.WORDS;
        }
        if (OUTSIDE.equals(e.getMessage())
                || (e.getCause() != null && OUTSIDE.equals(e.getCause().getMessage()))) {
            return OUTSIDE;
        }
        return e instanceof InterruptedIOException ? "timeout" : e instanceof SSLException ? "TLS failed" : CLOSED;
    }

    /** Safe to repeat. */
    @Override
    public synchronized void close() {
        if (!stops.isEmpty()) {
            try {
                stops.remove(0).run();
            } finally {
                close();
            }
        }
    }

    /** The relay itself does not work, which says nothing about the service. */
    public static final class FailedException extends IOException {
        public static final String WORDS = "Nonet's relay into the cluster did not answer";
        private static final long serialVersionUID = 1L;

        FailedException(@Nullable Throwable cause) {
            super(WORDS, cause);
        }
    }
}
