package io.nonet.trial.internal.store;

import static io.nonet.trial.internal.store.TestingTasks.task;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
import okhttp3.tls.HandshakeCertificates;
import okhttp3.tls.HeldCertificate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EtcdTest {
    private static final String DONE = "{'header':{}}";
    private static final String NO_USER = "{'code':3,'message':'etcdserver: user name is empty'}";
    private static final Login ROOT = new Login("root", "hunter2", "");

    private final Etcd protocol = new Etcd();
    private final MockWebServer server = new MockWebServer();
    private final SessionSocket wire;

    EtcdTest() throws IOException {
        InetAddress host = InetAddress.getLoopbackAddress();
        server.start(host, 0);
        wire = new SessionSocket(
                protocol::explain, new InetSocketAddress(host, server.getPort()), Duration.ofSeconds(30));
    }

    @AfterEach
    void stop() {
        wire.close();
        server.close();
    }

    @ParameterizedTest
    @CsvSource({"/usr/bin/etcd, --name=a, true", "etcd, grpc-proxy, false", "etcd, gateway, false", "etcdctl, a, false"
    })
    void aProxyIsNoServer(String program, String argument, boolean isServer) {
        assertThat(protocol.isServedBy(task(Map.of(), program, argument))).isEqualTo(isServer);
    }

    @Test
    void findsTheLoginsOfTheImageAndOfTheCommand() {
        assertThat(protocol.logins(task(Map.of("ETCD_ROOT_PASSWORD", "hunter2", "ETCDCTL_USER", "u:a:b"))))
                .containsExactly(ROOT, new Login("u", "a:b", ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --listen-client-urls=https://0.0.0.0:1,http://127.0.0.1:2 | ALWAYS
            --config-file=/e.yml                                      | ALWAYS
            --listen-client-urls=https://0.0.0.0:1,http://0.0.0.0:2   | IF_OFFERED
            --listen-peer-urls=https://0.0.0.0:1                      | IF_OFFERED""")
    void usesTlsIfClientsFromOutsideMust(String option, Login.Tls tls) {
        RunningTask task = task(Map.of(), Map.of("/e.yml", "listen-client-urls: https://0.0.0.0:1"), "etcd", option);

        assertThat(protocol.logins(task)).extracting(Login::tls).containsExactly(tls);
    }

    @Test
    void readsPageAfterPageThroughTheLeader() throws Exception {
        answer(200, DONE);
        answer(200, "{'header':{},'more':true,'kvs':[{'key':'" + key("1") + "'},{'key':'" + key("10") + "'}]}");
        answer(200, "{'header':{},'kvs':[{'key':'" + key("2") + "'}]}");

        assertThat(wire.call(logIn(ROOT)::read)).containsExactlyInAnyOrder(1L, 2L, 10L);

        List<JsonNode> pages = bodies().subList(1, 3);
        assertThat(pages).noneMatch(page -> page.path("serializable").asBoolean());
        assertThat(pages).extracting(page -> page.path("key").asText()).containsExactly(key(""), key("10\0"));
    }

    @Test
    void logsInWhenAskedAndAgainWhenItsTokenHasRunOut() throws Exception {
        answer(400, NO_USER);
        answer(200, "{'header':{},'token':'first'}");
        answer(200, DONE);
        answer(401, "{'code':16}");
        answer(200, "{'header':{},'token':'second'}");
        answer(200, DONE);

        write(logIn(ROOT));

        assertThat(requests())
                .extracting(request -> request.getHeaders().get("Authorization"))
                .containsExactly(null, null, "first", "first", null, "second");
    }

    @Test
    void aWrongPasswordIsARefusedLogin() {
        answer(400, NO_USER);
        answer(400, "{'code':3,'message':'etcdserver: authentication failed, invalid user ID or password'}");

        assertThat(failure(() -> logIn(ROOT))).isEqualTo(Failure.Kind.LOGIN_REFUSED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            503 | {'code':14,'message':'etcdserver: no leader'}       | UNAVAILABLE
            429 | {'code':8,'message':'too many requests'}            | UNAVAILABLE
            429 | {'code':8,'message':'database space exceeded'}      | REJECTED
            403 | {'code':7}                                          | REJECTED
            200 | {}                                                  | UNAVAILABLE
            200 | <html>                                              | UNAVAILABLE""")
    void anErrorIsNeitherAnEmptyReadNorAWrite(int status, String body, Failure.Kind kind) throws Exception {
        answer(200, DONE);
        answer(status, body);
        answer(status, body);
        Protocol.Session session = logIn(ROOT);

        assertThat(failure(session::read)).isEqualTo(kind);
        assertThat(failure(() -> write(session))).isEqualTo(kind);
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {
                "{'etcdserver':'3.5.0'}, not found, UNAVAILABLE",
                "not found, {'health':'true'}, UNAVAILABLE",
                "{'etcdserver':'3.5.0'}, {'health':'true'}, REJECTED"
            })
    void aPortWithoutTheGatewayGetsNoPassword(String version, String health, Failure.Kind kind) throws Exception {
        answer(404, "not found");
        answer(200, version);
        answer(200, health);

        assertThat(failure(() -> logIn(ROOT))).isEqualTo(kind);
        assertThat(bodies().toString()).doesNotContain("hunter2");
    }

    @Test
    void followsNoRedirect() {
        server.enqueue(
                new MockResponse.Builder().code(307).addHeader("Location", "/b").build());
        answer(200, DONE);

        assertThat(failure(() -> logIn(ROOT))).isEqualTo(Failure.Kind.UNAVAILABLE);
        assertThat(server.getRequestCount()).isOne();
    }

    @Test
    void acceptsAnyCertificate() throws Exception {
        server.useHttps(new HandshakeCertificates.Builder()
                .heldCertificate(new HeldCertificate.Builder().build())
                .build()
                .sslSocketFactory());
        answer(200, DONE);
        answer(200, DONE);

        write(logIn(ROOT.with(Login.Tls.ALWAYS)));

        assertThat(bodies().get(1).path("key").asText()).isEqualTo(key("7"));
    }

    private void answer(int status, String body) {
        server.enqueue(new MockResponse.Builder()
                .code(status)
                .body(body.replace('\'', '"'))
                .build());
    }

    private Protocol.Session logIn(Login login) throws Failure {
        return wire.call(() -> protocol.logIn(wire, login, new Protocol.Records("n", 3)));
    }

    private boolean write(Protocol.Session session) throws Failure {
        return wire.call(() -> {
            session.write(7);
            return true;
        });
    }

    private static Failure.Kind failure(Callable<?> call) {
        return catchThrowableOfType(Failure.class, call::call).kind();
    }

    private List<RecordedRequest> requests() throws InterruptedException {
        List<RecordedRequest> requests = new ArrayList<>();
        while (requests.size() < server.getRequestCount()) {
            requests.add(server.takeRequest());
        }
        return requests;
    }

    private List<JsonNode> bodies() throws InterruptedException, IOException {
        List<JsonNode> bodies = new ArrayList<>();
        for (RecordedRequest request : requests()) {
            if (request.getBodySize() > 0) {
                bodies.add(new JsonMapper()
                        .readTree(Objects.requireNonNull(request.getBody()).utf8()));
            }
        }
        return bodies;
    }

    private static String key(String number) {
        return Base64.getEncoder().encodeToString(("/n/" + number).getBytes(UTF_8));
    }
}
