package io.nonet.digitalocean.internal.ssh;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.TimeoutRetry;
import io.nonet.observe.files.internal.OwnerOnly;
import io.nonet.support.internal.FileErrors;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PublicKey;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.sshd.client.SshClient;
import org.apache.sshd.client.auth.pubkey.UserAuthPublicKeyFactory;
import org.apache.sshd.client.config.hosts.HostConfigEntryResolver;
import org.apache.sshd.client.keyverifier.ServerKeyVerifier;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.apache.sshd.common.keyprovider.KeyIdentityProvider;
import org.apache.sshd.core.CoreModuleProperties;

/**
 * Connects to the machines of one run, with the run's SSH key. Refuses a machine whose host key differs from its first one.
 *
 * <p>It does not use the user's own SSH settings, keys or agent. Safe for use by several threads. Sessions last until this object is
 * closed, or the process ends.
 */
public final class SshAccess implements AutoCloseable {
    /** The suffix of a new version of the file with the host keys. As a constant, it can be used without the SSH library. */
    public static final String HOST_KEYS_PART = HostKeys.PART;

    /** The suffix of the lock of that file. */
    public static final String HOST_KEYS_LOCK = HostKeys.LOCK;

    static final String USER = "root";

    static final Duration HEARTBEAT = Duration.ofSeconds(10);
    /** A session is lost after this number of heartbeats without an answer. */
    static final int HEARTBEATS_MISSED = 3;

    private final SshClient client;
    private final HostKeys hostKeys;
    private final List<Runnable> closers = new CopyOnWriteArrayList<>();
    private volatile Runnable onSilence = () -> {};

    /**
     * Connects to nothing yet.
     *
     * @param knownHosts the file with the machines' host keys
     * @param acceptNew whether to accept the host key of a machine that is not in this file yet
     * @throws EnvironmentUnusableException if the host keys cannot be read
     */
    public SshAccess(OperatorKey key, Path knownHosts, boolean acceptNew) {
        try {
            hostKeys = new HostKeys(knownHosts, acceptNew);
        } catch (IOException e) {
            throw new EnvironmentUnusableException(
                    "Cannot read " + knownHosts + ": " + FileErrors.reason(e),
                    "Check who owns it; without it the machines cannot be verified.",
                    e);
        }
        client = SshClient.setUpDefaultClient();
        client.setKeyIdentityProvider(KeyIdentityProvider.wrapKeyPairs(key.pair()));
        client.setHostConfigEntryResolver(HostConfigEntryResolver.EMPTY);
        client.setUserAuthFactories(List.of(UserAuthPublicKeyFactory.INSTANCE));
        client.setServerKeyVerifier(hostKeys);
        CoreModuleProperties.HEARTBEAT_REQUEST.set(client, "keepalive@openssh.com");
        CoreModuleProperties.HEARTBEAT_INTERVAL.set(client, HEARTBEAT);
        CoreModuleProperties.HEARTBEAT_NO_REPLY_MAX.set(client, HEARTBEATS_MISSED);
        CoreModuleProperties.IDLE_TIMEOUT.set(client, Duration.ZERO);
        CoreModuleProperties.NIO2_READ_TIMEOUT.set(client, Duration.ZERO);
        CoreModuleProperties.TCP_NODELAY.set(client, true);
        client.start();
    }

    /**
     * Opens a new session.
     *
     * @throws IOException if that fails, or takes longer than the limit; says why
     */
    ClientSession connect(SshAddress address, Duration limit) throws IOException {
        ClientSession session = null;
        try {
            session = client.connect(USER, address.host(), address.port())
                    .verify(limit)
                    .getSession();
            session.auth().verify(limit);
            return session;
        } catch (IOException | IllegalStateException e) {
            // The client throws the second once it is closed.
            if (session != null) {
                session.close(true);
            }
            if (session == null && TimeoutRetry.isTimeout(e)) {
                onSilence.run();
            }
            String why = hostKeys.refusal(address.host(), address.port()).orElse(String.valueOf(e.getMessage()));
            throw new IOException("no SSH session with " + address + " within " + limit.toMillis() + " ms: " + why, e);
        }
    }

    /** Sets what runs each time that a machine neither accepts nor refuses a connection, as behind a firewall. It must not block. */
    public void onSilence(Runnable listener) {
        onSilence = listener;
    }

    void onClose(Runnable closer) {
        closers.add(closer);
    }

    @Override
    public void close() {
        closers.forEach(Runnable::run);
        client.close(true);
    }

    /** The address of a machine's SSH server. */
    public record SshAddress(String host, int port) {
        public static final int STANDARD_PORT = 22;

        @Override
        public String toString() {
            return port == STANDARD_PORT ? host : host + ":" + port;
        }
    }

    /**
     * The machines' host keys. It saves the first key of each address, and refuses any other key later, even one of another type. Once
     * the launch is complete, it refuses unknown addresses as well.
     *
     * <p>The file has OpenSSH's {@code known_hosts} format, and only its owner can read it. Several processes may use the same file. Safe
     * for use by several threads.
     */
    static final class HostKeys implements ServerKeyVerifier {
        /** The suffix of a new version of the file that is not complete yet. */
        static final String PART = ".part";

        /** The suffix of the lock file, so that only one process writes at a time. */
        static final String LOCK = ".lock";

        private final Path file;
        private final boolean acceptNew;
        private final Map<String, String> known = new TreeMap<>();
        /** Why each address was refused the last time; empty if it was not. */
        private final Map<String, String> problems = new ConcurrentHashMap<>();

        /** @param acceptNew whether to accept the first key of an unknown address */
        HostKeys(Path file, boolean acceptNew) throws IOException {
            this.file = file;
            this.acceptNew = acceptNew;
            read();
        }

        /** Adds the keys in the file, if it exists, to the known ones, but replaces none. */
        private void read() throws IOException {
            if (Files.exists(file)) {
                for (String line : Files.readAllLines(file, US_ASCII)) {
                    int space = line.indexOf(' ');
                    if (space > 0) {
                        known.putIfAbsent(line.substring(0, space), line.substring(space + 1));
                    }
                }
            }
        }

        @Override
        public synchronized boolean verifyServerKey(ClientSession session, SocketAddress remote, PublicKey key) {
            String host = remote instanceof InetSocketAddress address
                    ? name(address.getAddress().getHostAddress(), address.getPort())
                    : remote.toString();
            String entry = PublicKeyEntry.toString(key);
            String problem = known.containsKey(host) ? "" : addNew(host, entry);
            if (problem.isEmpty() && !entry.equals(known.get(host))) {
                problem =
                        "its host key has changed to " + KeyUtils.getFingerPrint(key) + "; the known one is in " + file;
            }
            problems.put(host, problem);
            return problem.isEmpty();
        }

        /** Why an address was refused; empty if it was not. */
        Optional<String> refusal(String host, int port) {
            return Optional.ofNullable(problems.get(name(host, port))).filter(problem -> !problem.isEmpty());
        }

        /** Saves the first key of an address, unless another process has saved one. Returns why the address is refused, or "". */
        private String addNew(String host, String entry) {
            // If another thread of this process has the file lock, channel.lock() fails instead of waiting.
            synchronized (HostKeys.class) {
                try (FileChannel channel = OwnerOnly.openForLock(file.resolveSibling(file.getFileName() + LOCK));
                        FileLock lock = channel.lock()) {
                    read();
                    if (!acceptNew && !known.containsKey(host)) {
                        return "its known host key is missing in " + file
                                + ", so its identity cannot be verified; restore the file";
                    }
                    if (lock.isValid() && known.putIfAbsent(host, entry) == null) {
                        write();
                    }
                    return "";
                } catch (IOException e) {
                    known.remove(host);
                    return "its host key cannot be saved in " + file + ": " + FileErrors.reason(e);
                }
            }
        }

        private void write() throws IOException {
            StringBuilder text = new StringBuilder();
            known.forEach(
                    (name, key) -> text.append(name).append(' ').append(key).append('\n'));
            OwnerOnly.replace(file, PART, text.toString().getBytes(US_ASCII));
        }

        /** The name of a host in OpenSSH's {@code known_hosts} format. */
        private static String name(String host, int port) {
            return port == SshAddress.STANDARD_PORT ? host : "[" + host + "]:" + port;
        }
    }
}
