package io.nonet.docker.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.Owner;
import io.nonet.cluster.internal.Waiting;
import io.nonet.stream.internal.RemoteSockets;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import nonet.internal.com.github.dockerjava.api.DockerClient;
import nonet.internal.com.github.dockerjava.api.command.CreateContainerCmd;
import nonet.internal.com.github.dockerjava.api.exception.DockerException;
import nonet.internal.com.github.dockerjava.api.model.Bind;
import nonet.internal.com.github.dockerjava.api.model.HostConfig;
import nonet.internal.com.github.dockerjava.api.model.Info;
import nonet.internal.com.github.dockerjava.api.model.Volume;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.TerminalFailureException;
import org.jspecify.annotations.Nullable;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.utility.TestcontainersConfiguration;

/**
 * Testcontainers' helper Ryuk, which removes the clusters of test runs that were killed.
 *
 * <p>Testcontainers' own start of it publishes a port, and needs a way from this process to that port. So Nonet starts one itself, by
 * Testcontainers' settings for Ryuk and for the names of images. A container that shares its network connects to it.
 */
final class Ryuk {
    private static final String DISABLED = "TESTCONTAINERS_RYUK_DISABLED";
    private static final String SOCKET_OVERRIDE = "TESTCONTAINERS_DOCKER_SOCKET_OVERRIDE";
    private static final String USUAL_SOCKET = "/var/run/docker.sock";
    /** The image, as in {@code RyukContainer} of Testcontainers 2.0.5. */
    private static final ImageName IMAGE =
            ImageName.parse("testcontainers/ryuk:0.14.0").orElseThrow();

    private static final int PORT = 8080;
    /** The time limit for pulling the image of about 10 MB, and again for Ryuk's start, which takes a second. */
    private static final Duration LIMIT = Duration.ofMinutes(1);

    /** Ryuk begins to remove when it has had no connection for so long. */
    private static final Duration TO_RECONNECT = Duration.ofSeconds(10);

    private static boolean isStarted;

    private Ryuk() {}

    /**
     * Starts Ryuk once in this process, unless Testcontainers' variable turns it off.
     *
     * @throws EnvironmentUnusableException if Ryuk cannot be started
     */
    static synchronized void start(Engine engine, String machineImage) {
        if (isNeeded()) {
            run(engine, machineImage);
            isStarted = true;
        }
    }

    /**
     * Has the engine pull Ryuk's image, if {@link #start} will need that.
     *
     * @throws EnvironmentUnusableException if it is not to be had
     */
    static synchronized void pull(Engine engine) {
        if (isNeeded()) {
            var _ = image(engine);
        }
    }

    private static boolean isNeeded() {
        return !isStarted && !Boolean.parseBoolean(System.getenv(DISABLED));
    }

    private static void run(Engine engine, String machineImage) {
        DockerClient docker = engine.docker;
        String name = "nonet-ryuk-" + DockerClientFactory.SESSION_ID;
        String image = image(engine);
        try (CreateContainerCmd create = docker.createContainerCmd(image)) {
            Info info = docker.infoCmd().exec();
            boolean isSameHost = System.getProperty("os.version", "").equals(info.getKernelVersion())
                    && Owner.current().host().equals(info.getName());
            String socket = socketToMount(engine.connection.host, isSameHost, System.getenv());
            create.withName(name)
                    .withLabels(DockerClientFactory.DEFAULT_LABELS)
                    .withHostConfig(HostConfig.newHostConfig()
                            .withAutoRemove(true)
                            .withPrivileged(
                                    TestcontainersConfiguration.getInstance().isRyukPrivileged())
                            .withUsernsMode("host")
                            .withBinds(new Bind(socket, new Volume(USUAL_SOCKET)))
                            .withNetworkMode("none"))
                    .exec();
            docker.startContainerCmd(name).exec();
            hold(engine, machineImage, name);
        } catch (DockerException | ConditionTimeoutException | TerminalFailureException | IOException e) {
            Removal.ofContainer(docker, name);
            throw notStarted(String.valueOf(e.getMessage()).strip(), e);
        }
    }

    /** Keeps a connection to Ryuk open until this process ends. */
    private static void hold(Engine engine, String machineImage, String ryuk) throws IOException {
        HostConfig beside =
                Unconfined.forSignals().withNetworkMode("container:" + ryuk).withUsernsMode("host");
        ContainerLink link = CommandContainer.start(engine, "the connection to Ryuk", machineImage, beside)
                .link();
        RemoteSockets sockets = new RemoteSockets(_ -> link.current());
        Waiting.await("an answer of Ryuk")
                .pollInterval(Duration.ofMillis(20))
                .atMost(LIMIT)
                .failFast(() -> link.current().isEmpty())
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> {
                    // Throws once it has exited.
                    engine.docker.inspectContainerCmd(ryuk).exec();
                    register(sockets.create(Duration.ZERO), PORT);
                });
        link.connect().atEnd(() -> Thread.startVirtualThread(() -> holdAgain(engine, machineImage, ryuk)));
    }

    private static void holdAgain(Engine engine, String machineImage, String ryuk) {
        try {
            Waiting.await("a new connection to Ryuk")
                    .atMost(TO_RECONNECT)
                    .ignoreExceptions()
                    .untilAsserted(() -> hold(engine, machineImage, ryuk));
        } catch (ConditionTimeoutException expected) {
            // The engine is lost, or this process is ending. Ryuk does its work then.
        }
    }

    /** Returns the name under which the engine has its image. */
    private static String image(Engine engine) {
        try (HostImages images = new HostImages(engine.connection.http(LIMIT), Optional.empty())) {
            ImageName source = ImageMirror.of(IMAGE);
            if (images.find(source).isEmpty()) {
                List<RegistryLogin> logins =
                        new RegistryLogins(IMAGE).addUsers(System.getenv()).found();
                Optional<String> error = images.pull(IMAGE, logins, _ -> {});
                if (error.isPresent()) {
                    throw notStarted("cannot pull " + source + ": " + error.get(), null);
                }
            }
            return source.exact();
        }
    }

    /**
     * The path of the engine's socket as the engine sees it. An engine elsewhere, such as Colima's or one outside this container, does not
     * see the socket that is forwarded to here.
     */
    static String socketToMount(URI engine, boolean isSameHost, Map<String, String> environment) {
        String chosen = environment.getOrDefault(SOCKET_OVERRIDE, "");
        if (!chosen.isBlank()) {
            return chosen;
        }
        return isSameHost && "unix".equals(engine.getScheme()) ? requireNonNull(engine.getPath()) : USUAL_SOCKET;
    }

    /** Connects a socket, tells Ryuk what to remove, and leaves the socket open once Ryuk has acknowledged it. */
    static void register(Socket socket, int port) throws IOException {
        String filter = "label=" + DockerClientFactory.TESTCONTAINERS_SESSION_ID_LABEL + "%3D"
                + DockerClientFactory.SESSION_ID + "\n";
        try {
            socket.connect(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port));
            socket.setSoTimeout(10_000);
            socket.getOutputStream().write(filter.getBytes(UTF_8));
            String answer = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)).readLine();
            if (!"ACK".equals(answer)) {
                throw new IOException("expected ACK, found " + requireNonNullElse(answer, "no answer"));
            }

        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    private static EnvironmentUnusableException notStarted(String reason, @Nullable Exception cause) {
        return new EnvironmentUnusableException(
                "Cannot start Testcontainers' Ryuk, which removes the containers of killed test runs: " + reason,
                "Make the image " + IMAGE + " available to the engine, or turn Ryuk off with the system property"
                        + " nonet.ryuk=false or the variable " + DISABLED
                        + "=true. Without Ryuk, clusters are still removed when a run ends or is interrupted; after a"
                        + " killed run, the next launch removes them.",
                cause);
    }
}
