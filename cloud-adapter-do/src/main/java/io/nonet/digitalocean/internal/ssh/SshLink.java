package io.nonet.digitalocean.internal.ssh;

import static java.util.Objects.requireNonNull;

import io.nonet.cluster.ExecResult;
import io.nonet.cluster.internal.HostSpeed;
import io.nonet.cluster.internal.TimeoutRetry;
import io.nonet.digitalocean.internal.ssh.SshAccess.SshAddress;
import io.nonet.stream.internal.Latency;
import io.nonet.stream.internal.Streams;
import io.nonet.stream.internal.Transport;
import io.nonet.stream.internal.Tunnel;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The connection to one droplet, for commands and tunnels. It connects when needed. A lost SSH session only delays them: see
 * {@link Streams}.
 *
 * <p>Safe for use by several threads.
 */
public final class SshLink {
    final Latency latency = new Latency(System::nanoTime, Duration.ofMillis(500));

    private final Transport transport;

    /** By their targets. */
    private final Map<String, Tunnel> tunnels = new ConcurrentHashMap<>();

    private final AtomicReference<HostSpeed> speed = new AtomicReference<>(HostSpeed.USUAL);
    private volatile Optional<Streams> streams = Optional.empty();

    /** When the machine was last found silent, by {@link System#nanoTime}; null if it has answered since. */
    private volatile @Nullable Long givenUpAt;

    /** Connects to nothing yet. */
    public SshLink(SshAccess access, SshAddress address) {
        this.transport = new SshTransport(access, address);
        access.onClose(() -> {
            drop();
            tunnels.values().forEach(Tunnel::close);
        });
    }

    /**
     * Connects, unless it is connected.
     *
     * @throws IOException if that fails, or takes longer than the limit
     */
    synchronized Streams connect(Duration limit) throws IOException {
        Optional<Streams> current = current();
        if (current.isPresent()) {
            return current.get();
        }
        Streams opened;
        try {
            opened = Streams.open(transport, latency, limit);
        } catch (IOException e) {
            if (!wasCutOff(e)) {
                throw e;
            }
            opened = Streams.open(transport, latency, limit);
        }
        tunnels.values().forEach(Tunnel::endConnections);
        streams = Optional.of(opened);
        givenUpAt = null;
        // The first measurement, which the time limits follow.
        run(opened, limit, List.of("true"), InputStream.nullInputStream());
        return opened;
    }

    /** Whether the machine was reached, and the session ended during its handshake. */
    private static boolean wasCutOff(IOException failure) {
        return !TimeoutRetry.isTimeout(failure)
                && Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                        .noneMatch(
                                cause -> cause instanceof ConnectException || cause instanceof NoRouteToHostException);
    }

    /** Opens a tunnel to an address that the machine can reach. Returns its port on this host's loopback address, which never changes. */
    synchronized int forward(String host, int port) throws IOException {
        Tunnel tunnel = tunnels.get(host + ":" + port);
        if (tunnel == null) {
            tunnel = new Tunnel(() -> current().map(through -> new Tunnel.Way(through, host, port)), true);
            tunnels.put(host + ":" + port, tunnel);
        }
        return tunnel.port();
    }

    /**
     * Runs a command. The time in which the machine cannot be reached does not count, up to {@link TimeoutRetry#LIMIT}.
     *
     * @param input the command's standard input; the caller closes it
     * @throws SocketTimeoutException if the command did not end within the limit
     */
    ExecResult run(Streams through, Duration limit, List<String> command, InputStream input) throws IOException {
        long start = System.nanoTime();
        Streams.Ending ending = through.run(command, input, () -> speed().stretch(limit), TimeoutRetry.LIMIT);
        speed.accumulateAndGet(HostSpeed.ofCommand(since(start)), HostSpeed::faster);
        return new ExecResult(ending.exitCode(), ending.stdout(), ending.stderr());
    }

    /**
     * Runs a command that does nothing.
     *
     * @throws IOException if it cannot be run, or does not end within the limit
     */
    void ping(Duration limit) throws IOException {
        var _ = connect(limit).run(List.of("true"), InputStream.nullInputStream(), () -> limit, Duration.ZERO);
    }

    private static Duration since(long start) {
        return Duration.ofNanos(System.nanoTime() - start);
    }

    HostSpeed speed() {
        return requireNonNull(speed.get());
    }

    /** Empty while it is not connected. */
    Optional<Streams> current() {
        return streams.filter(Streams::areOpen);
    }

    /** Notes whether the last call has ended in silence, after all the time that it could get. */
    void setSilent(boolean silent) {
        if (!silent) {
            givenUpAt = null;
        } else if (!isGivenUp()) {
            givenUpAt = System.nanoTime();
        }
    }

    boolean isSilent() {
        return givenUpAt != null;
    }

    /** Whether it was found silent within the last minute. */
    boolean isGivenUp() {
        Long since = givenUpAt;
        return since != null && System.nanoTime() - since < TimeUnit.MINUTES.toNanos(1);
    }

    /** Gives up all commands and connections; the next call connects again. */
    public void drop() {
        streams.ifPresent(Streams::close);
    }

    @Override
    public String toString() {
        return transport.toString();
    }
}
