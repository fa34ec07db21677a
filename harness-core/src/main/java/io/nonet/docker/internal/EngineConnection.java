package io.nonet.docker.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.transport.DockerHttpClient;
import com.github.dockerjava.transport.SSLConfig;
import com.github.dockerjava.zerodep.ZerodepDockerHttpClient;
import io.nonet.cluster.EnvironmentUnusableException;
import java.io.IOException;
import java.io.Reader;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.dockerclient.TransportConfig;
import org.testcontainers.shaded.com.github.dockerjava.core.DefaultDockerClientConfig;
import org.testcontainers.shaded.com.github.dockerjava.core.DockerClientImpl;
import org.testcontainers.shaded.com.github.dockerjava.core.LocalDirectorySSLConfig;

/**
 * Finds the container engine and connects to it: the one that the {@code docker} command uses (DOCKER_HOST or a context), else the one in
 * Testcontainers' properties file, else the default socket, else whatever Testcontainers finds.
 */
public final class EngineConnection {
    /** The socket of an engine that runs as root on this host. */
    private static final Path DEFAULT_SOCKET = Path.of("/var/run/docker.sock");

    private static final String HOW_TO_START =
            "Start one (systemctl start docker, or dockerd). If the engine listens elsewhere, set DOCKER_HOST or run docker"
                    + " context use.";

    private static final Set<String> SCHEMES = Set.of("unix", "tcp", "npipe");
    private static final List<String> TLS_FILES = List.of("ca.pem", "cert.pem", "key.pem");
    private static final String DEFAULT_STRATEGY = "org.testcontainers.dockerclient.UnixSocketClientProviderStrategy";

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
    /** Whether the {@code docker} command uses the same engine, without further settings. */
    final boolean knownToDocker;

    private EngineConnection(URI host, @Nullable SSLConfig tls, String source, boolean knownToDocker) {
        this.host = host;
        this.tls = tls;
        this.source = source;
        this.knownToDocker = knownToDocker;
    }

    /**
     * Connects to the engine. Does not start Testcontainers' Ryuk.
     *
     * @throws EnvironmentUnusableException if no engine answers
     */
    public static DockerClient open() {
        return find().connect();
    }

    /**
     * A plain client of the engine's API, for calls that take long. Close it after use.
     *
     * @param silence how long the engine may send nothing
     * @throws EnvironmentUnusableException if there is no engine; a call throws it if the engine does not answer
     */
    public static DockerHttpClient openHttp(Duration silence) {
        EngineConnection engine = find();
        return http(engine.host, engine.tls, silence);
    }

    /**
     * Finds the engine without connecting to it. Looks at, in this order: the settings of the {@code docker} command (DOCKER_HOST or a
     * context), Testcontainers' properties file, the default socket, and whatever else Testcontainers finds.
     *
     * <p>Testcontainers comes last because its search takes about a second of CPU time, a fifth of a whole launch, and because it prefers
     * an engine that it found earlier to DOCKER_HOST.
     *
     * @throws EnvironmentUnusableException if there is no engine, or Nonet cannot connect to the chosen one
     */
    static EngineConnection find() {
        Map<String, String> environment = System.getenv();
        Path home = Path.of(System.getProperty("user.home"));
        return ofDockerCommand(environment, Path.of(environment.getOrDefault("HOME", home.toString())))
                .orElseGet(() -> ofTestcontainers(home.resolve(".testcontainers.properties")));
    }

    /**
     * The engine that the {@code docker} command is set to use: DOCKER_HOST, else the context of DOCKER_CONTEXT, else the current
     * context. Empty if none of them is set.
     *
     * @param home the folder that contains {@code .docker}; ignored if DOCKER_CONFIG is set
     * @throws EnvironmentUnusableException if the context does not exist, or Nonet cannot connect to such an address
     */
    static Optional<EngineConnection> ofDockerCommand(Map<String, String> environment, Path home) {
        String config = environment.getOrDefault("DOCKER_CONFIG", "");
        Path folder = config.isEmpty() ? home.resolve(".docker") : Path.of(config);
        String host = environment.getOrDefault("DOCKER_HOST", "");
        if (host.isEmpty()) {
            return ofContext(folder, environment.getOrDefault("DOCKER_CONTEXT", ""));
        }
        String certificates = environment.getOrDefault("DOCKER_CERT_PATH", "");
        Path tls = certificates.isEmpty() ? folder : Path.of(certificates);
        boolean plain = environment.getOrDefault("DOCKER_TLS_VERIFY", "").isEmpty();
        return Optional.of(parse(host, plain ? null : tls, "DOCKER_HOST"));
    }

    /**
     * The engine of a context of the {@code docker} command, such as those of Docker Desktop, Colima and OrbStack. Empty for the default
     * context, which means the default socket and has no file.
     *
     * <p>docker-java can read contexts too, but uses the default socket if the context does not exist.
     */
    private static Optional<EngineConnection> ofContext(Path folder, String chosen) {
        Path config = folder.resolve("config.json");
        String name = !chosen.isEmpty()
                ? chosen
                : Files.exists(config) ? readJson(config).path("currentContext").asText() : "";
        if (name.isEmpty() || name.equals("default")) {
            return Optional.empty();
        }
        String id = contextId(name);
        Path file = folder.resolve("contexts/meta/" + id + "/meta.json");
        if (!Files.exists(file)) {
            throw new EnvironmentUnusableException(
                    "There is no Docker context " + name + ": " + file + " is missing.",
                    "List the contexts with docker context ls, and choose one with docker context use NAME or DOCKER_CONTEXT.");
        }
        Path certificates = folder.resolve("contexts/tls/" + id + "/docker");
        String host = readJson(file).at("/Endpoints/docker/Host").asText();
        return Optional.of(parse(host, Files.exists(certificates) ? certificates : null, "Docker context " + name));
    }

    private static JsonNode readJson(Path file) {
        try {
            return new ObjectMapper().readTree(file.toFile());
        } catch (IOException e) {
            throw new EnvironmentUnusableException(
                    "Cannot read " + file + ", which names the container engine: " + e.getMessage(),
                    "Correct the file, or set DOCKER_HOST, which takes precedence.",
                    e);
        }
    }

    /** The name of a context's folders, computed as in docker/cli's {@code contextdirOf}. */
    private static String contextId(String name) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(name.getBytes(UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every Java has SHA-256", e);
        }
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
            return new EngineConnection(uri, null, source, true);
        }
        if (uri.getPort() == -1) {
            uri = URI.create("tcp://" + uri.getHost() + (certificates == null ? ":2375" : ":2376"));
        }
        return new EngineConnection(uri, certificates == null ? null : readTls(certificates, source), source, true);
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

    private static EngineConnection ofTestcontainers(Path properties) {
        if (!choosesEngine(properties) && Files.exists(DEFAULT_SOCKET)) {
            return defaultSocket();
        }
        try {
            TransportConfig found = DockerClientFactory.instance().getTransportConfig();
            return new EngineConnection(found.getDockerHost(), found.getSslConfig(), "found by Testcontainers", false);
        } catch (IllegalStateException e) {
            throw new EnvironmentUnusableException(
                    "No container engine answers. Tried: Testcontainers' properties file and the default sockets.",
                    HOW_TO_START,
                    e);
        }
    }

    /**
     * Whether Testcontainers' properties file chooses an engine other than the default socket. Testcontainers itself writes the strategy
     * that worked into this file; the one for the default socket does not count.
     */
    private static boolean choosesEngine(Path file) {
        Properties properties = new Properties();
        try (Reader reader = Files.newBufferedReader(file)) {
            properties.load(reader);
        } catch (NoSuchFileException e) {
            return false;
        } catch (IOException e) {
            return true;
        }
        String strategy = properties.getProperty("docker.client.strategy", DEFAULT_STRATEGY);
        return !strategy.equals(DEFAULT_STRATEGY)
                || properties.stringPropertyNames().stream().anyMatch(name -> name.endsWith("host"));
    }

    static EngineConnection defaultSocket() {
        return new EngineConnection(URI.create("unix://" + DEFAULT_SOCKET), null, DEFAULT_SOCKET.toString(), true);
    }

    /** @throws EnvironmentUnusableException if the engine does not answer */
    DockerClient connect() {
        DockerClient client = client(host, tls);
        try {
            client.pingCmd().exec();
            return client;
        } catch (RuntimeException e) {
            // No engine listens there, or this user has no permission to connect.
            Throwable reason = e instanceof EnvironmentUnusableException && e.getCause() != null ? e.getCause() : e;
            throw new EnvironmentUnusableException(
                    "No container engine answers at " + this + ": " + reason, remedy(reason), e);
        }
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
     * <p>It is Testcontainers' copy of docker-java-core. The user's Testcontainers chooses the version of docker-java's API, and only that
     * copy always fits it. The projects in {@code examples/class-paths} check that the oldest and the newest version have it.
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
        // The longest single call is the start of a container on a busy machine: seconds.
        return DockerClientImpl.getInstance(config, http(host, tls, Duration.ofMinutes(1)));
    }

    private static DockerHttpClient http(URI host, @Nullable SSLConfig tls, Duration silence) {
        var http = new ZerodepDockerHttpClient.Builder()
                .dockerHost(host)
                .sslConfig(host.getScheme().equals("tcp") ? tls : UNUSED_TLS)
                .connectionTimeout(Duration.ofSeconds(5))
                .responseTimeout(silence)
                .maxConnections(64)
                .build();
        return new EngineHttpClient(http, host, tls);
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
        return knownToDocker ? Map.of() : Map.of("DOCKER_HOST", host.toString());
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
