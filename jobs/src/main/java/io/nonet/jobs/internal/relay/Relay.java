package io.nonet.jobs.internal.relay;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Machines;
import io.nonet.stream.internal.LostException;
import io.nonet.stream.internal.RemoteSockets;
import io.nonet.stream.internal.Streams;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Subnet;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/**
 * Opens TCP connections from this process to any address on the cluster's network, and to no other. They go through the {@linkplain
 * Machine#network streams} of a container beside the cluster, or of the first node where there are no such containers.
 */
public final class Relay implements Dialer, AutoCloseable {
    /** The {@link #reason} of a request whose connection was refused, or has broken. */
    public static final String CLOSED = "connection refused or closed";

    /** The {@link #reason} of a request that the relay itself has failed, which says nothing about the service. */
    public static final String FAILED = "Nonet's relay into the cluster did not answer";

    private static final String OUTSIDE = "not sent, since the address is outside the cluster";
    private static final Duration LIMIT = Duration.ofSeconds(10);

    /** Uses 20 ms of a processor's time, and puts a byte on the disk. Prints the three times of a {@link Work} in milliseconds. */
    private static final String WORK = """
            use Time::HiRes qw(CLOCK_MONOTONIC CLOCK_PROCESS_CPUTIME_ID clock_gettime);
            use IO::Handle;
            my ($begin, $used, $needed) = (clock_gettime(CLOCK_MONOTONIC), clock_gettime(CLOCK_PROCESS_CPUTIME_ID));
            1 while ($needed = clock_gettime(CLOCK_PROCESS_CPUTIME_ID) - $used) < 0.02;
            my $done = clock_gettime(CLOCK_MONOTONIC);
            if (open my $file, '+>', undef) { syswrite($file, '.') && $file->sync }
            printf '%d %d %d', map { 1000 * $_ } $needed, $done - $begin, clock_gettime(CLOCK_MONOTONIC) - $done;
            """;

    /** A job may register any address, such as that of a real server. */
    private final Predicate<String> isInCluster;

    private final RemoteSockets sockets = new RemoteSockets(this::streamsTo);
    private volatile Supplier<Optional<Streams>> streams;

    /** The node by which it has got its streams. */
    private volatile Optional<NodeSpec> host = Optional.empty();

    /** Creates one on streams, which are empty while they are lost. */
    public Relay(Supplier<Optional<Streams>> streams, Predicate<String> isInCluster) {
        this.streams = streams;
        this.isInCluster = isInCluster;
    }

    /** Returns once it answers. A cluster can have several at once. */
    public static Relay start(Cluster cluster, Machines machines) {
        Optional<Subnet> subnet = cluster.topology().subnet();
        // The gateway is the engine's host.
        Relay relay = new Relay(
                Optional::empty,
                address -> subnet.filter(own ->
                                        own.contains(address) && !own.gateway().equals(address))
                                .isPresent()
                        || machines.all().stream()
                                .anyMatch(machine -> machine.address().equals(address)));
        relay.goThrough(machines.all().stream()
                .findFirst()
                .orElseGet(() -> machines.of(cluster.topology().nodes().getFirst())));
        return relay;
    }

    private void goThrough(Machine machine) {
        streams = machine.network();
        host = Optional.of(machine.node());
    }

    /** Opens new connections through another node if they go through this one, which is about to lose power. */
    public void leave(Machines machines, NodeSpec node) {
        if (host.equals(Optional.of(node))) {
            machines.all().stream()
                    .filter(other -> !other.node().equals(node))
                    .findFirst()
                    .ifPresent(this::goThrough);
        }
    }

    /** Connects again, after its node was off. */
    public void restart(Machines machines) {
        host.map(node -> machines.of(node)).ifPresent(this::goThrough);
    }

    /** How many connections it has failed, for whichever client. */
    public long failures() {
        return sockets.losses();
    }

    /** Whether the relay takes connections. */
    public boolean answers() {
        return streams.get()
                .filter(open -> open.latency().silence().compareTo(LIMIT) < 0)
                .isPresent();
    }

    /**
     * A socket that connects through the relay. That throws a {@link ConnectException} if the other side refuses or is outside the cluster, a
     * {@link SocketTimeoutException} if it does not answer within 1.5 s, and a {@link LostException} if the relay does not work.
     */
    @Override
    public Socket socket(Duration linger) {
        return sockets.create(linger);
    }

    private Optional<Streams> streamsTo(InetAddress address) throws ConnectException {
        if (!address.isLoopbackAddress() && !isInCluster.test(address.getHostAddress())) {
            throw new ConnectException(OUTSIDE);
        }
        return streams.get();
    }

    /**
     * A fixed piece of work that the relay's other end has done.
     *
     * @param needed the processor's time for it
     * @param taken how long that lasted there
     * @param toSave how long it then waited until a byte was on the disk
     */
    public record Work(Duration needed, Duration taken, Duration toSave) {}

    /** Has its other end do a little work; empty if that is lost. */
    public Optional<Work> work() {
        return streams.get().flatMap(open -> {
            try {
                Streams.Ending done =
                        open.run(List.of("perl", "-e", WORK), InputStream.nullInputStream(), () -> LIMIT, LIMIT);
                return Optional.of(done)
                        .filter(_ -> done.exitCode() == 0)
                        .map(_ -> Stream.of(done.stdout().split(" "))
                                .map(Long::valueOf)
                                .map(Duration::ofMillis)
                                .toList())
                        .map(times -> new Work(times.get(0), times.get(1), times.get(2)));
            } catch (SocketTimeoutException e) {
                return Optional.of(new Work(Duration.ZERO, LIMIT, Duration.ZERO));
            } catch (IOException e) {
                return Optional.empty();
            }
        });
    }

    /** Why a request has got no answer, such as {@code timeout}. */
    public static String reason(IOException e) {
        // OkHttp wraps what happens at its time limits.
        List<Throwable> causes = Stream.<Throwable>iterate(e, Objects::nonNull, Throwable::getCause)
                .toList();
        if (causes.stream().anyMatch(LostException.class::isInstance)) {
            return FAILED;
        }
        if (causes.stream().anyMatch(cause -> OUTSIDE.equals(cause.getMessage()))) {
            return OUTSIDE;
        }
        return e instanceof InterruptedIOException ? "timeout" : e instanceof SSLException ? "TLS failed" : CLOSED;
    }

    /** Ends its connections. Safe to repeat. */
    @Override
    public void close() {
        sockets.close();
    }
}
