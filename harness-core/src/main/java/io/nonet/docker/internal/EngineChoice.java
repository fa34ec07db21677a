package io.nonet.docker.internal;

import static java.util.Objects.requireNonNullElse;

import com.github.dockerjava.transport.DockerHttpClient;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.OperatingSystem;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import nonet.internal.com.github.dockerjava.api.DockerClient;
import org.jspecify.annotations.Nullable;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.dockerclient.TransportConfig;
import org.testcontainers.utility.TestcontainersConfiguration;

/**
 * Chooses the one engine that this process uses. In tests that is the engine of Testcontainers, so that the user's own containers are beside
 * the cluster. Only if Testcontainers finds none does a Docker context count, which it does not read. The {@code nonet} command follows the
 * {@code docker} command first.
 */
public final class EngineChoice {
    private static final String OF_DEFAULT_SOCKET = "org.testcontainers.dockerclient.UnixSocketClientProviderStrategy";

    /** Testcontainers has no time limit for an engine that takes a connection and then stays silent. */
    private static final Duration SEARCH = Duration.ofSeconds(30);

    private static boolean followsDockerCommand;
    private static @Nullable EngineConnection chosen;

    private EngineChoice() {}

    /** Lets DOCKER_HOST and Docker's contexts go before the settings of Testcontainers. Call it before any engine is used. */
    public static synchronized void followDockerCommand() {
        followsDockerCommand = true;
    }

    /**
     * The same engine at each call. It may not answer.
     *
     * @throws EnvironmentUnusableException if a setting is wrong, or an engine that it asks has stalled
     */
    static synchronized EngineConnection ofThisProcess() {
        if (chosen == null) {
            OperatingSystem.requireSupported();
            DockerSettings docker = DockerSettings.of(System.getenv());
            chosen = (followsDockerCommand
                            ? docker.engine().or(() -> ofTestcontainers(docker))
                            : ofTestcontainers(docker).or(docker::context))
                    .orElseGet(EngineConnection::defaultSocket);
        }
        return chosen;
    }

    /**
     * Takes the first steps of Testcontainers' search itself, since that search takes a second of CPU time. Unlike Testcontainers, it tries
     * no other engine if that of DOCKER_HOST does not answer.
     */
    private static Optional<EngineConnection> ofTestcontainers(DockerSettings docker) {
        TestcontainersConfiguration settings = TestcontainersConfiguration.getInstance();
        boolean hasVariable =
                !docker.environment().getOrDefault("DOCKER_HOST", "").isEmpty();
        boolean readsHost = hasVariable
                || settings.getEnvVarOrProperty("dockerconfig.source", "auto").equals("auto");
        // Testcontainers saves the strategy that has worked, and tries it first from then on.
        String strategy = requireNonNullElse(
                settings.getDockerClientStrategyClassName(), followsDockerCommand ? OF_DEFAULT_SOCKET : "");
        return named(
                        settings.getUserProperties().getProperty("tc.host", ""),
                        "tc.host of Testcontainers",
                        settings,
                        docker)
                .filter(EngineConnection::listens)
                .or(() -> named(
                                readsHost ? settings.getEnvVarOrUserProperty("docker.host", "") : "",
                                hasVariable ? "DOCKER_HOST" : "docker.host of Testcontainers",
                                settings,
                                docker)
                        .filter(engine -> hasVariable || engine.listens()))
                .or(() -> Optional.of(EngineConnection.defaultSocket())
                        .filter(socket -> socket.listens() && strategy.equals(OF_DEFAULT_SOCKET)))
                .or(EngineChoice::search);
    }

    private static Optional<EngineConnection> named(
            String host, String source, TestcontainersConfiguration settings, DockerSettings docker) {
        if (host.isBlank()) {
            return Optional.empty();
        }
        boolean isPlain = settings.getEnvVarOrUserProperty("docker.tls.verify", "")
                .strip()
                .matches("|0|(?i)false");
        Path certificates = docker.certificates(settings.getEnvVarOrUserProperty("docker.cert.path", ""));
        return Optional.of(EngineConnection.parse(host.strip(), isPlain ? null : certificates, source));
    }

    private static Optional<EngineConnection> search() {
        CompletableFuture<TransportConfig> search = CompletableFuture.supplyAsync(
                () -> DockerClientFactory.instance().getTransportConfig(),
                task -> Thread.ofPlatform()
                        .daemon()
                        .name("nonet: find the engine")
                        .start(task));
        try {
            TransportConfig found =
                    search.orTimeout(SEARCH.toSeconds(), TimeUnit.SECONDS).join();
            return Optional.of(
                    new EngineConnection(found.getDockerHost(), found.getSslConfig(), "found by Testcontainers"));
        } catch (CompletionException e) {
            if (e.getCause() instanceof TimeoutException) {
                throw new EnvironmentUnusableException(
                        "Testcontainers has looked for a Docker engine for " + SEARCH.toSeconds()
                                + " s, and has got no answer.",
                        "Restart Docker, or name an engine in DOCKER_HOST.");
            }
            if (e.getCause() instanceof IllegalStateException) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /**
     * Connects to the engine. Does not start Testcontainers' Ryuk.
     *
     * @throws EnvironmentUnusableException if no engine answers
     */
    public static DockerClient open() {
        return ofThisProcess().connect();
    }

    /**
     * A plain client of the engine's API, for calls that take long. Close it after use.
     *
     * @param silence how long the engine may send nothing
     * @throws EnvironmentUnusableException if there is no engine; a call throws it if the engine does not answer
     */
    public static DockerHttpClient openHttp(Duration silence) {
        return EngineChoice.ofThisProcess().http(silence);
    }
}
