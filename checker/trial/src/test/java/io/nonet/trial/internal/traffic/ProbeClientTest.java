package io.nonet.trial.internal.traffic;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.jobs.internal.relay.Forwarder;
import io.nonet.jobs.internal.relay.Relay;
import io.nonet.jobs.internal.relay.Target;
import io.nonet.jobs.testing.LocalRelay;
import io.nonet.scenarios.trial.Balancer;
import io.nonet.scenarios.workload.Answered;
import io.nonet.scenarios.workload.Polling;
import io.nonet.trial.internal.round.Requests;
import io.nonet.trial.internal.round.TestingGroups;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
import okhttp3.Protocol;
import okhttp3.tls.HandshakeCertificates;
import okhttp3.tls.HeldCertificate;
import okio.Buffer;
import okio.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Through the real relay, which runs on this computer here. */
class ProbeClientTest {
    private static final String GET = "{'Type':'http','Path':'/'}";

    private final MockWebServer server = new MockWebServer();
    private final LocalRelay local = new LocalRelay();
    private final Relay relay = local.relay();

    @AfterEach
    void stop() {
        local.close();
        server.close();
    }

    @Test
    void sendsTheMethodHeadersAndBodyOfACheckOverTls() throws Exception {
        HeldCertificate certificate =
                new HeldCertificate.Builder().commonName("elsewhere").build();
        server.useHttps(new HandshakeCertificates.Builder()
                .heldCertificate(certificate)
                .build()
                .sslSocketFactory());

        Answered answer = ask(
                "{'Type':'http','Protocol':'https','Method':'POST','Path':'/a?b=1','Body':'[1]','Header':{'Host':['shop']}}",
                new MockResponse.Builder().body("fine").build());

        assertThat(answer.error()).isEmpty();
        assertThat(answer.body()).isEqualTo("fine");
        RecordedRequest seen = server.takeRequest();
        assertThat(seen.getMethod() + " " + seen.getTarget()).isEqualTo("POST /a?b=1");
        assertThat(seen.getBody()).isEqualTo(ByteString.encodeUtf8("[1]"));
        assertThat(seen.getHeaders().get("Content-Type")).isEqualTo("application/json");
        assertThat(seen.getUrl().host()).isEqualTo("shop");
    }

    @ParameterizedTest
    @CsvSource({"/next, 502", "https://login.example/, ''"})
    void followsRedirectsOnlyWithinTheInstance(String location, String error) throws IOException {
        Answered answer = ask(
                GET,
                new MockResponse.Builder()
                        .code(302)
                        .addHeader("Location", location)
                        .build(),
                new MockResponse.Builder().code(502).build());

        assertThat(answer.error().orElse("")).isEqualTo(error);
    }

    @ParameterizedTest
    @CsvSource({"303, GET", "307, POST", "308, POST"})
    void followsARedirectWithTheMethodThatItAsksFor(int status, String method) throws Exception {
        ask(
                "{'Type':'http','Method':'POST','Path':'/a','Body':'[1]'}",
                new MockResponse.Builder()
                        .code(status)
                        .addHeader("Location", "/a/")
                        .build(),
                new MockResponse.Builder().build());

        server.takeRequest();
        assertThat(server.takeRequest().getMethod()).isEqualTo(method);
    }

    @Test
    void anAnswerThatBreaksOffHasFailed() throws IOException {
        MockResponse cut = new MockResponse.Builder()
                .body("x".repeat(1000))
                .setHeader("Content-Length", 2000)
                .onResponseEnd(mockwebserver3.SocketEffect.ShutdownConnection.INSTANCE)
                .build();

        assertThat(ask(GET, cut).isFailure()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"00000000020801, ''", "00000000020802, not serving"})
    void asksForTheHealthOfAGrpcService(String frame, String error) throws Exception {
        server.setProtocols(List.of(Protocol.H2_PRIOR_KNOWLEDGE));

        Answered answer = ask(
                "{'Type':'grpc','GRPCService':'ab'}",
                new MockResponse.Builder()
                        .body(new Buffer().write(ByteString.decodeHex(frame)))
                        .build());

        assertThat(answer.error().orElse("")).isEqualTo(error);
        RecordedRequest seen = server.takeRequest();
        assertThat(seen.getTarget()).isEqualTo("/grpc.health.v1.Health/Check");
        assertThat(seen.getBody()).isEqualTo(ByteString.decodeHex("00000000040a026162"));
    }

    @Test
    void tellsAClosedPortFromARelayThatIsGone() throws Exception {
        assertThat(ask("{'Type':'tcp'}").error()).isEmpty();
        assertThat(ask("{'Type':'tcp'}", LocalRelay.freePort()).error()).contains("connection refused or closed");

        local.close();

        assertThat(ask("{'Type':'tcp'}", server.getPort()).error()).contains(Relay.FAILED);
        assertThat(ask(GET, server.getPort()).error()).contains(Relay.FAILED);
    }

    @Test
    void aForwarderCarriesTheAnswerToAClientThatHasClosedItsSide() throws IOException {
        server.enqueue(new MockResponse.Builder().body("fine").build());
        server.start(InetAddress.getLoopbackAddress(), 0);
        try (Forwarder forwarder = new Forwarder(relay, () -> target(server.getPort()));
                Socket client = new Socket()) {
            client.connect(forwarder.address());
            client.getOutputStream().write("GET / HTTP/1.1\r\nHost: a\r\n\r\n".getBytes(UTF_8));
            client.shutdownOutput();

            assertThat(new String(client.getInputStream().readAllBytes(), UTF_8))
                    .endsWith("fine");
        }
    }

    @Test
    void aForwarderPassesAConnectionOnIfAnInstanceRefusesIt() throws IOException {
        server.enqueue(new MockResponse.Builder().body("fine").build());
        server.start(InetAddress.getLoopbackAddress(), 0);
        List<Target> targets = List.of(
                target(LocalRelay.freePort()).orElseThrow(),
                target(server.getPort()).orElseThrow());
        try (Forwarder forwarder = new Forwarder(0, relay, () -> targets);
                Socket client = new Socket()) {
            client.connect(forwarder.address());
            client.getOutputStream().write("GET / HTTP/1.1\r\nHost: a\r\n\r\n".getBytes(UTF_8));
            client.shutdownOutput();
            forwarder.start();

            assertThat(new String(client.getInputStream().readAllBytes(), UTF_8))
                    .endsWith("fine");
        }
    }

    @Test
    void aPoolOfIdleConnectionsDoesNotHoldUpRequests() throws IOException {
        server.enqueue(new MockResponse.Builder().build());
        server.start(InetAddress.getLoopbackAddress(), 0);
        List<Socket> pool = new ArrayList<>();
        try (ServerSocket idle = new ServerSocket(0, 100, InetAddress.getLoopbackAddress());
                Forwarder forwarder = new Forwarder(relay, () -> target(idle.getLocalPort()))) {
            idle.setSoTimeout((int) Polling.SOON.toMillis());
            for (int i = 0; i < 100; i++) {
                pool.add(new Socket(
                        forwarder.address().getAddress(), forwarder.address().getPort()));
                pool.add(idle.accept());
            }

            assertThat(ask(GET, server.getPort()).error()).isEmpty();
        } finally {
            for (Socket socket : pool) {
                socket.close();
            }
        }
    }

    @Test
    void aRelayThatHangsIsNotATimeOutOfTheService() throws IOException {
        try (LocalRelay frozen = new LocalRelay()) {
            frozen.freeze();
            Relay hanging = frozen.relay();
            ProbeClient client = new ProbeClient(
                    TestingGroups.probe(GET).call(), hanging, () -> target(1), Duration.ofMillis(300), () -> 0);

            assertThat(client.request(0).error()).contains(Relay.FAILED);
            assertThat(hanging.failures()).isOne();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "TRAEFIK, 504, Gateway Timeout, false",
        "TRAEFIK, 504, the database is slow, true",
        "TRAEFIK, 404, no such order, true",
        "FABIO, 502, '', false",
        "FABIO, 503, '', true"
    })
    void tellsTheErrorsOfABalancerFromThoseOfTheService(Balancer balancer, int status, String body, boolean isAnswer)
            throws IOException {
        server.enqueue(new MockResponse.Builder().code(status).body(body).build());
        server.start(InetAddress.getLoopbackAddress(), 0);
        ProbeClient client = new ProbeClient(
                TestingGroups.probe(GET).call(), relay, () -> target(server.getPort()), Polling.SOON, () -> 0);
        client.behind(balancer);

        Answered answer = client.request(0);

        assertThat(answer.isFailure()).isTrue();
        assertThat(Requests.isAnswered(answer)).isEqualTo(isAnswer);
    }

    private Answered ask(String check, MockResponse... answers) throws IOException {
        Stream.of(answers).forEach(server::enqueue);
        server.start(InetAddress.getLoopbackAddress(), 0);
        return ask(check, server.getPort());
    }

    private Answered ask(String check, int port) {
        return new ProbeClient(TestingGroups.probe(check).call(), relay, () -> target(port), Polling.SOON, () -> 0)
                .request(0);
    }

    private static Optional<Target> target(int port) {
        return Optional.of(new Target("node", "127.0.0.1", port));
    }
}
