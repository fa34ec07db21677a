package io.nonet.docker.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.dockerjava.transport.DockerHttpClient;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.Waiting;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
import nonet.internal.com.github.dockerjava.api.DockerClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EngineConnectionTest {
    /** docker-java's setting for the API version. Users of Testcontainers set it for Docker 29. */
    private static final String API_VERSION = "api.version";
    /** The folder name that {@code docker context create} uses: {@code printf %s colima | sha256sum}. */
    private static final String COLIMA = "f24fd3749c1368328e2b149bec149cb6795619f244c5b584e844961215dadd16";

    private static final String SOCKET = "unix:///home/me/.colima/default/docker.sock";

    @TempDir
    private Path home;

    @BeforeEach
    void contexts() throws IOException {
        write("config.json", "{\"auths\": {}, \"currentContext\": \"colima\"}");
        context(COLIMA, SOCKET);
    }

    @AfterEach
    void clearApiVersion() {
        System.clearProperty(API_VERSION);
    }

    @Test
    void usesTheCurrentContext() {
        assertThat(find(Map.of())).hasToString(SOCKET + " (Docker context colima)");
    }

    @Test
    void dockerContextOverridesTheCurrentContext() {
        assertThat(ofDockerCommand(Map.of("DOCKER_CONTEXT", "default"), home)).isEmpty();
    }

    @Test
    void dockerHostOverridesAnyContext() {
        assertThat(find(Map.of("DOCKER_HOST", "unix:///run/it.sock", "DOCKER_CONTEXT", "colima")))
                .hasToString("unix:///run/it.sock (DOCKER_HOST)");
    }

    @Test
    void ignoresEmptyVariables() {
        assertThat(find(Map.of("DOCKER_HOST", "", "DOCKER_CONTEXT", "", "DOCKER_CONFIG", "")).source)
                .isEqualTo("Docker context colima");
    }

    @Test
    void readsTheFolderInDockerConfig() {
        assertThat(ofDockerCommand(
                        Map.of("DOCKER_CONFIG", home.resolve(".docker").toString()), Path.of("/nowhere")))
                .isPresent();
        assertThat(ofDockerCommand(Map.of(), Path.of("/nowhere"))).isEmpty();
    }

    @Test
    void refusesAContextThatDoesNotExist() {
        refuses(Map.of("DOCKER_CONTEXT", "orbstack"), "There is no Docker context orbstack");
    }

    @Test
    void refusesAnEngineBehindSsh() throws IOException {
        context(COLIMA, "ssh://me@there");

        refuses(
                Map.of(),
                "Docker context colima names the engine ssh://me@there; expected unix:///PATH or tcp://HOST:PORT");
        refuses(Map.of("DOCKER_HOST", "ssh://there"), "ssh -N -L");
    }

    @Test
    void refusesAnInvalidAddress() {
        refuses(Map.of("DOCKER_HOST", "localhost"), "DOCKER_HOST names the engine localhost");
        refuses(Map.of("DOCKER_HOST", "tcp://a b"), "DOCKER_HOST names the engine tcp://a b");
        refuses(Map.of("DOCKER_HOST", "tcp://"), "DOCKER_HOST names the engine tcp://");
    }

    @Test
    void namesTheFileThatCannotBeRead() throws IOException {
        write("config.json", "{");

        refuses(Map.of(), "config.json");
    }

    @Test
    void usesTlsIfTheContextHasCertificates() throws IOException {
        context(COLIMA, "tcp://engine.example");
        assertThat(find(Map.of()).tls).isNull();
        assertThat(find(Map.of()).host).hasPort(2375);

        String folder = "contexts/tls/" + COLIMA + "/docker/";
        write(folder + "ca.pem", "");
        write(folder + "cert.pem", "");
        refuses(Map.of(), "key.pem cannot be read");

        write(folder + "key.pem", "");
        assertThat(find(Map.of()).tls).isNotNull();
        assertThat(find(Map.of()).host).hasPort(2376);
    }

    @Test
    void usesTlsIfDockerTlsVerifyIsSet() {
        refuses(
                Map.of(
                        "DOCKER_HOST",
                        "tcp://engine.example:2376",
                        "DOCKER_TLS_VERIFY",
                        "1",
                        "DOCKER_CERT_PATH",
                        "/nowhere"),
                "/nowhere/ca.pem cannot be read");
        assertThat(find(Map.of("DOCKER_HOST", "unix:///run/it.sock", "DOCKER_TLS_VERIFY", "1")).tls)
                .isNull();
    }

    @Test
    void knowsAddressesOfThisHost() {
        assertThat(EngineConnection.parse("tcp://127.0.0.1:2375", null, "test").isOfThisHost())
                .isTrue();
        assertThat(EngineConnection.parse("tcp://192.0.2.1:2375", null, "test").isOfThisHost())
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({"12, 41, Docker 20.10", "24, 45, Docker 26", "44, 52, Docker 29"})
    void worksWithEveryEngineVersion(int oldest, int newest, String engine) throws IOException {
        assertThat(engineVersion(oldest, newest, engine)).isEqualTo(engine);
    }

    @Test
    void ignoresTheApiVersionForTestcontainers() throws IOException {
        System.setProperty(API_VERSION, "1.44");

        assertThat(engineVersion(12, 41, "Docker 20.10")).isEqualTo("Docker 20.10");
    }

    @Test
    void reportsAnEngineThatDoesNotAnswer() throws IOException {
        URI host;
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            host = URI.create("tcp://127.0.0.1:" + socket.getLocalPort());
        }
        try (DockerClient docker = EngineConnection.client(host, null)) {
            assertThatExceptionOfType(EnvironmentUnusableException.class)
                    .isThrownBy(() -> docker.startContainerCmd("x").exec())
                    .withMessageContaining("The engine at " + host + " does not answer POST /containers/x/start")
                    .withMessageContaining("next launch")
                    .withCauseInstanceOf(IOException.class);
        }
    }

    @Test
    void anInterruptEndsACallAndDoesNotBlameTheEngine() throws IOException {
        Thread caller = Thread.currentThread();
        DockerHttpClient interrupted = new DockerHttpClient() {
            @Override
            public Response execute(Request request) {
                caller.interrupt();
                Waiting.await("the end of the call")
                        .atMost(Duration.ofSeconds(20))
                        .until(() -> false);
                throw new AssertionError("not reached");
            }

            @Override
            public void close() {}
        };
        try (EngineHttpClient http =
                new EngineHttpClient(interrupted, URI.create("unix:///engine"), null, Duration.ofMinutes(1))) {
            assertThatThrownBy(() -> http.execute(DockerHttpClient.Request.builder()
                            .method(DockerHttpClient.Request.Method.GET)
                            .path("/_ping")
                            .build()))
                    .hasCauseInstanceOf(InterruptedIOException.class);
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    private static Optional<EngineConnection> ofDockerCommand(Map<String, String> variables, Path home) {
        Map<String, String> environment = new HashMap<>(variables);
        environment.put("HOME", home.toString());
        return DockerSettings.of(environment).engine();
    }

    private EngineConnection find(Map<String, String> environment) {
        Optional<EngineConnection> found = ofDockerCommand(environment, home);
        assertThat(found).isPresent();
        return found.get();
    }

    private void refuses(Map<String, String> environment, String message) {
        assertThatExceptionOfType(EnvironmentUnusableException.class)
                .isThrownBy(() -> ofDockerCommand(environment, home))
                .withMessageContaining(message);
    }

    private void context(String id, String host) throws IOException {
        write("contexts/meta/" + id + "/meta.json", """
                {"Name": "colima", "Metadata": {}, "Endpoints": {"docker": {"Host": "%s", "SkipTLSVerify": false}}}""".formatted(host));
    }

    private void write(String file, String text) throws IOException {
        Path path = home.resolve(".docker").resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, text);
    }

    private static String engineVersion(int oldest, int newest, String engine) throws IOException {
        try (MockWebServer server = new MockWebServer()) {
            server.setDispatcher(new FakeEngine(oldest, newest, engine));
            server.start(InetAddress.getLoopbackAddress(), 0);
            try (DockerClient docker =
                    EngineConnection.client(URI.create("tcp://127.0.0.1:" + server.getPort()), null)) {
                return docker.infoCmd().exec().getServerVersion();
            }
        }
    }

    /** Refuses unsupported API versions in the path, like an engine. A call without a version uses the newest one. */
    private static final class FakeEngine extends Dispatcher {
        private static final Pattern PATH = Pattern.compile("(?:/v1\\.(\\d+))?/info");

        private final int oldest;
        private final int newest;
        private final String engine;

        FakeEngine(int oldest, int newest, String engine) {
            this.oldest = oldest;
            this.newest = newest;
            this.engine = engine;
        }

        @Override
        public MockResponse dispatch(RecordedRequest request) {
            Matcher path = PATH.matcher(request.getUrl().encodedPath());
            assertThat(path.matches()).isTrue();
            int version = path.group(1) == null ? newest : Integer.parseInt(path.group(1));
            return version < oldest || version > newest
                    ? new MockResponse.Builder()
                            .code(400)
                            .body("{\"message\": \"client version 1." + version + " is not supported\"}")
                            .build()
                    : new MockResponse.Builder()
                            .addHeader("Content-Type", "application/json")
                            .body("{\"ServerVersion\": \"" + engine + "\"}")
                            .build();
        }
    }
}
