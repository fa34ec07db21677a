package io.nonet.docker.internal;

import com.github.dockerjava.transport.DockerHttpClient;
import com.github.dockerjava.transport.SSLConfig;
import com.github.dockerjava.zerodep.ZerodepDockerHttpClient;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.Waiting;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import nonet.internal.com.github.dockerjava.api.DockerClient;
import nonet.internal.com.github.dockerjava.core.DefaultDockerClientConfig;
import nonet.internal.com.github.dockerjava.core.DockerClientImpl;
import nonet.internal.com.github.dockerjava.core.LocalDirectorySSLConfig;
import org.jspecify.annotations.Nullable;

/** The address of a container engine, and the clients that call it. {@link EngineChoice} finds the one of this process. */
final class EngineConnection {
    /** The socket of an engine that runs as root on this host. */
    private static final Path DEFAULT_SOCKET = Path.of("/var/run/docker.sock");

    private static final String HOW_TO_START =
            "Start one (systemctl start docker, or dockerd). If the engine listens elsewhere, set DOCKER_HOST or run docker"
                    + " context use.";

    private static final Set<String> SCHEMES = Set.of("unix", "tcp", "npipe");
    private static final List<String> TLS_FILES = List.of("ca.pem", "cert.pem", "key.pem");

    /** An engine answers a ping at once, even while it is busy. One that does not is refused before a user begins to wonder. */
    private static final Duration FIRST_ANSWER = Duration.ofSeconds(7);

    /** The longest single calls start a container or remove a large one on a busy machine. An engine that stalls is found out sooner. */
    private static final Duration USUAL_SILENCE = Duration.ofMinutes(2);

    /** A configuration for sockets, which have no TLS. Without a context, docker-java loads all of Java's trusted certificates: a tenth of a second. */
    private static final SSLConfig UNUSED_TLS = () -> {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(new KeyManager[0], new TrustManager[0], null);
        return context;
    };

    final URI host;
    /** Null for a socket, and for TCP without encryption. */
    final @Nullable SSLConfig tls;
    /** Where the address was found, such as {@code DOCKER_HOST} or {@code Docker context colima}. */
    final String source;

    EngineConnection(URI host, @Nullable SSLConfig tls, String source) {
        this.host = host;
        this.tls = tls;
        this.source = source;
    }

    /**
     * Parses an address in the form that the {@code docker} command uses.
     *
     * @param certificates the folder with {@code ca.pem}, {@code cert.pem} and {@code key.pem}; null without TLS
     * @throws EnvironmentUnusableException if Nonet cannot connect to such an address, or a file is missing
     */
    static EngineConnection parse(String host, @Nullable Path certificates, String source) {
        URI uri;
        try {
            uri = URI.create(host);
        } catch (IllegalArgumentException e) {
            throw invalid(host, source, e);
        }
        boolean tcp = "tcp".equals(uri.getScheme());
        if (!SCHEMES.contains(String.valueOf(uri.getScheme())) || (tcp && uri.getHost() == null)) {
            throw invalid(host, source, null);
        }
        if (!tcp) {
            return new EngineConnection(uri, null, source);
        }
        if (uri.getPort() == -1) {
            uri = URI.create("tcp://" + uri.getHost() + (certificates == null ? ":2375" : ":2376"));
        }
        return new EngineConnection(uri, certificates == null ? null : readTls(certificates, source), source);
    }

    private static SSLConfig readTls(Path folder, String source) {
        for (String file : TLS_FILES) {
            if (!Files.isReadable(folder.resolve(file))) {
                throw new EnvironmentUnusableException(
                        source + " names an engine that needs TLS, but " + folder.resolve(file) + " cannot be read.",
                        "Put " + String.join(", ", TLS_FILES) + " there, or set DOCKER_CERT_PATH to their folder.");
            }
        }
        // docker-java reads the files at each call, and each of Nonet's streams needs a context.
        SSLConfig files = new LocalDirectorySSLConfig(folder.toString());
        AtomicReference<@Nullable SSLContext> context = new AtomicReference<>();
        return () -> {
            if (context.get() == null) {
                context.set(files.getSSLContext());
            }
            return context.get();
        };
    }

    private static EnvironmentUnusableException invalid(String host, String source, @Nullable Throwable cause) {
        return new EnvironmentUnusableException(
                source + " names the engine " + host + "; expected unix:///PATH or tcp://HOST:PORT.",
                host.startsWith("ssh://")
                        ? "Forward its socket with ssh -N -L /tmp/docker.sock:/var/run/docker.sock HOST, and set DOCKER_HOST=unix:///tmp/docker.sock."
                        : "Correct it, or choose another engine: docker context ls lists them.",
                cause);
    }

    static EngineConnection defaultSocket() {
        return new EngineConnection(URI.create("unix://" + DEFAULT_SOCKET), null, DEFAULT_SOCKET.toString());
    }

    /** @throws EnvironmentUnusableException if the engine does not answer */
    DockerClient connect() {
        refusal().ifPresent(reason -> {
            throw new EnvironmentUnusableException(
                    "No container engine answers at " + this + ": " + reason.getMessage(), remedy(reason), reason);
        });
        return client(host, tls);
    }

    /** @throws EnvironmentUnusableException if an engine listens there, but has stalled */
    boolean listens() {
        return refusal().isEmpty();
    }

    /** Why no engine listens there, or why this user may not connect. Empty if it answers. */
    private Optional<IOException> refusal() {
        // An interrupt would close the socket, and a thread that cleans up has one.
        return Waiting.uninterruptibly(() -> {
            try {
                EngineSocket.ping(host, tls, FIRST_ANSWER);
                return Optional.empty();
            } catch (SocketTimeoutException e) {
                throw new EnvironmentUnusableException(
                        "The engine at " + this + " has not answered within " + FIRST_ANSWER.toSeconds() + " s.",
                        "Restart Docker, or try again when its host is less busy. If it is on another host, check the network on the way.",
                        e);
            } catch (IOException e) {
                return Optional.of(e);
            }
        });
    }

    private String remedy(Throwable reason) {
        if (String.valueOf(reason.getMessage()).contains("Permission denied")) {
            return "Add your user to the docker group (sudo usermod -aG docker $USER) and log in again.";
        }
        return isDefaultSocket()
                ? HOW_TO_START
                : "Start it, or choose another engine: unset DOCKER_HOST, or run docker context use NAME.";
    }

    /**
     * A client that does not ask for an API version, so that each engine uses its own: Docker 20.10 supports none above 1.41, and
     * Docker 29 refuses those below 1.44.
     *
     * <p>It is Nonet's own copy of docker-java, since the user's Testcontainers chooses the version of the original. Testcontainers' own
     * client has no time limits, and its older versions ask for an API that Docker 29 refuses.
     */
    static DockerClient client(URI host, @Nullable SSLConfig tls) {
        var config = DefaultDockerClientConfig.createDefaultConfigBuilder()
                .withDockerHost(host.toString())
                // In place of the settings of the docker command: docker-java fails on a file that it does not
                // understand.
                .withDockerConfig("/nonexistent")
                .withDockerTlsVerify(false)
                .withApiVersion("")
                .build();
        return DockerClientImpl.getInstance(config, http(host, tls, USUAL_SILENCE));
    }

    /** A plain client of the engine's API. Close it after use. */
    DockerHttpClient http(Duration silence) {
        return http(host, tls, silence);
    }

    private static DockerHttpClient http(URI host, @Nullable SSLConfig tls, Duration silence) {
        var http = new ZerodepDockerHttpClient.Builder()
                .dockerHost(host)
                .sslConfig(host.getScheme().equals("tcp") ? tls : UNUSED_TLS)
                .connectionTimeout(Duration.ofSeconds(5))
                .responseTimeout(silence)
                .maxConnections(64)
                .build();
        return new EngineHttpClient(http, host, tls, silence);
    }

    /**
     * Returns once the engine answers.
     *
     * @throws EnvironmentUnusableException if it is lost, or has stalled
     */
    void requireAnswer() {
        EngineHttpClient.requireAnswer(host, tls);
    }

    /** Whether the engine is on this host. Always true for a socket, even if it is forwarded from another host. */
    boolean isOfThisHost() {
        if (!host.getScheme().equals("tcp")) {
            return true;
        }
        try {
            for (InetAddress address : InetAddress.getAllByName(host.getHost())) {
                if (address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null) {
                    return true;
                }
            }
            return false;
        } catch (IOException e) {
            return false;
        }
    }

    /** The variables with which the {@code docker} command uses this engine. */
    Map<String, String> dockerVariables() {
        return source.startsWith("Docker context") ? Map.of() : Map.of("DOCKER_HOST", host.toString());
    }

    boolean isDefaultSocket() {
        return host.getScheme().equals("unix")
                && (host.getPath().equals(DEFAULT_SOCKET.toString())
                        || host.getPath().equals("/run/docker.sock"));
    }

    @Override
    public String toString() {
        return source.equals(host.getPath()) ? source : host + " (" + source + ")";
    }
}
