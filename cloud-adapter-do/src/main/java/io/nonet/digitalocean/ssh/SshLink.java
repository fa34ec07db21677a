package io.nonet.digitalocean.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nonet.cluster.ExecResult;
import io.nonet.digitalocean.ssh.SshAccess.SshAddress;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import org.apache.sshd.client.channel.ChannelExec;
import org.apache.sshd.client.channel.ClientChannelEvent;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.common.channel.exception.SshChannelOpenException;
import org.apache.sshd.common.util.io.input.NoCloseInputStream;
import org.apache.sshd.common.util.net.SshdSocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * The SSH session with one machine, for commands and tunnels. It connects when needed, and reconnects after the session was lost.
 *
 * <p>Safe for use by several threads, which share the session.
 */
public final class SshLink {
    /** sshd allows ten commands at a time in one session (MaxSessions), and counts each a little longer than it runs. */
    private static final int MAX_COMMANDS = 8;

    private static final Set<ClientChannelEvent> ENDED =
            EnumSet.of(ClientChannelEvent.CLOSED, ClientChannelEvent.EXIT_STATUS, ClientChannelEvent.EXIT_SIGNAL);
    /** The end of the output is not enough: sshd counts a channel until both sides have closed it. */
    private static final Set<ClientChannelEvent> CLOSED = EnumSet.of(ClientChannelEvent.CLOSED);
    /** How long to wait for more output, which may come after the exit code. */
    private static final Duration OUTPUT_PAUSE = Duration.ofSeconds(1);

    private final SshAccess access;
    private final SshAddress address;
    /** The local port of each tunnel, by its target; a new session opens them again. */
    private final Map<SshdSocketAddress, Integer> tunnels = new HashMap<>();

    private final Semaphore commands = new Semaphore(MAX_COMMANDS, true);
    private volatile @Nullable ClientSession session;

    /** When the machine was last found silent, by {@link System#nanoTime}; null if it has answered since. */
    private volatile @Nullable Long givenUpAt;

    /** Connects to nothing yet. */
    public SshLink(SshAccess access, SshAddress address) {
        this.access = access;
        this.address = address;
    }

    /**
     * Returns the session, or opens a new one if this side knows that it was lost.
     *
     * @throws IOException if that fails, or takes longer than the limit
     */
    synchronized ClientSession session(Duration limit) throws IOException {
        ClientSession current = session;
        if (current != null && current.isOpen()) {
            return current;
        }
        ClientSession opened = access.connect(address, limit);
        session = opened;
        givenUpAt = null;
        for (SshdSocketAddress target : Map.copyOf(tunnels).keySet()) {
            openTunnel(opened, target);
        }
        return opened;
    }

    /**
     * Opens a tunnel to an address that the machine can reach, and returns its port on this host's loopback address. The port stays the
     * same after a reconnect, unless another program has taken it.
     *
     * @throws IOException if there is no session within the limit, or no free port
     */
    synchronized int forward(String host, int port, Duration limit) throws IOException {
        ClientSession current = session(limit);
        SshdSocketAddress target = new SshdSocketAddress(host, port);
        Integer known = tunnels.get(target);
        return known == null ? openTunnel(current, target) : known;
    }

    /**
     * Runs a command. If too many are running, it waits for its turn. If sshd still refuses it, since it also counts commands that timed
     * out here, the command gets a session of its own.
     *
     * @param input the command's standard input; the caller closes it. It is not read if the command cannot be started.
     * @return empty if the command did not end within the limit
     * @throws IOException if there is no session, or it is lost while the command runs
     */
    Optional<ExecResult> run(Duration limit, Duration connect, List<String> command, InputStream input)
            throws IOException {
        try {
            if (!commands.tryAcquire(limit.toMillis(), TimeUnit.MILLISECONDS)) {
                return Optional.empty();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted before it was run", e);
        }
        try {
            return runNow(limit, connect, command, input);
        } finally {
            commands.release();
        }
    }

    /**
     * Runs a command that does nothing, without waiting for its turn.
     *
     * @throws IOException if it cannot be run, or does not end within the limit
     */
    void ping(Duration limit) throws IOException {
        if (runNow(limit, limit, List.of("true"), InputStream.nullInputStream()).isEmpty()) {
            throw new SocketTimeoutException("no answer within " + limit.toMillis() + " ms");
        }
    }

    boolean isOpen() {
        ClientSession current = session;
        return current != null && current.isOpen();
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

    private Optional<ExecResult> runNow(Duration limit, Duration connect, List<String> command, InputStream input)
            throws IOException {
        try {
            return run(session(connect), limit, command, input);
        } catch (IOException e) {
            if (!wasRefused(e)) {
                throw e;
            }
            // The shared session stays open, since other commands and tunnels use it.
            try (ClientSession own = access.connect(address, connect)) {
                return run(own, limit, command, input);
            }
        }
    }

    /** Whether sshd refused to start the command. */
    private static boolean wasRefused(IOException failure) {
        return failure instanceof SshChannelOpenException || failure.getCause() instanceof SshChannelOpenException;
    }

    /** Closes the session; the next call opens a new one. */
    public synchronized void drop() {
        ClientSession current = session;
        if (current != null) {
            current.close(true);
            session = null;
        }
    }

    private int openTunnel(ClientSession current, SshdSocketAddress target) throws IOException {
        int previous = tunnels.getOrDefault(target, 0);
        int port;
        try {
            port = listen(current, target, previous);
        } catch (IOException e) {
            // Another program may have taken the port since the last session.
            port = listen(current, target, 0);
        }
        tunnels.put(target, port);
        return port;
    }

    private static int listen(ClientSession current, SshdSocketAddress target, int port) throws IOException {
        try {
            return current.startLocalPortForwarding(new SshdSocketAddress("127.0.0.1", port), target)
                    .getPort();
        } catch (IllegalStateException e) {
            throw new IOException("the session was lost meanwhile", e);
        }
    }

    @Override
    public String toString() {
        return address.toString();
    }

    /** The line with which a shell runs a command in the machine's environment; all words are quoted. */
    static String shellLine(List<String> words) {
        return SshMachine.ENVIRONMENT + "; exec "
                + words.stream()
                        .map(word -> "'" + word.replace("'", "'\\''") + "'")
                        .collect(Collectors.joining(" "));
    }

    /** @return empty if the command did not end within the limit; it may still be running then */
    private static Optional<ExecResult> run(
            ClientSession session, Duration limit, List<String> command, InputStream input) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        ChannelExec channel = channel(session, command);
        try {
            channel.setOut(out);
            channel.setErr(err);
            channel.setIn(new NoCloseInputStream(input));
            channel.open().verify(limit);
            Set<ClientChannelEvent> seen = channel.waitFor(ENDED, limit);
            if (seen.contains(ClientChannelEvent.TIMEOUT)) {
                return Optional.empty();
            }
            awaitOutput(channel, () -> out.size() + err.size());
            Integer exit = channel.getExitStatus();
            if (exit == null && channel.getExitSignal() == null) {
                throw new IOException("the session was lost before it ended");
            }
            return Optional.of(new ExecResult(exit == null ? -1 : exit, out.toString(UTF_8), err.toString(UTF_8)));
        } finally {
            channel.close(true);
        }
    }

    private static ChannelExec channel(ClientSession session, List<String> command) throws IOException {
        try {
            return session.createExecChannel(shellLine(command));
        } catch (IllegalStateException e) {
            throw new IOException("the session was lost before it began", e);
        }
    }

    /** Waits until no more output comes. It may never end, since daemons that the command has started can keep it open. */
    private static void awaitOutput(ChannelExec channel, IntSupplier printed) {
        int before;
        Set<ClientChannelEvent> seen;
        do {
            before = printed.getAsInt();
            seen = channel.waitFor(CLOSED, OUTPUT_PAUSE);
        } while (seen.contains(ClientChannelEvent.TIMEOUT) && printed.getAsInt() > before);
    }
}
