package io.nonet.scenarios;

import static io.nonet.scenarios.workload.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.chaos.Chaos;
import io.nonet.chaos.Injection;
import io.nonet.cluster.Endpoint;
import io.nonet.cluster.NodeChanges;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.NonetTest;
import io.nonet.scenarios.workload.Polling;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyStore;
import java.time.Duration;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** What an application's own client sees of its agent. */
@NonetTest(layout = "three", acl = true, fresh = true)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OwnClientIT {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private final RunningCluster cluster;
    private final Endpoint agent;
    private final HttpClient http;

    OwnClientIT(RunningCluster cluster) {
        this.cluster = cluster;
        this.agent =
                cluster.consulEndpoint(cluster.topology().consulServers().get(0).name());
        this.http = HttpClient.newBuilder()
                .sslContext(agent.sslContext())
                .version(HttpClient.Version.HTTP_1_1)
                .build();
        cluster.consul().kv().put("state", "open");
    }

    @Test
    void theAddressStaysThroughAPowerCutAndANewMachine() {
        try (Injection off = Chaos.on(cluster).powerOff(agent.node())) {
            assertThat(off.isActive()).isTrue();
            assertThat(cluster.consulEndpoint(agent.node().name()).uri()).isEqualTo(agent.uri());
        }
        awaitAnswer(http);
        cluster.readiness().check().recover(Polling.READY_AGAIN);
        NodeChanges.on(cluster).replace(agent.node(), NodeChanges.Address.NEW, NodeChanges.Data.NONE);
        awaitAnswer(http);
    }

    @Test
    void theDefaultClientFindsAnotherServerWithoutBeingTold() {
        cluster.machines().of(agent.node()).powerOff();
        try {
            await("another leader", LIMIT)
                    .until(() -> !cluster.leaders().consulOfMost().equals(agent.node()));
            await("a write", LIMIT).untilAsserted(() -> cluster.consul().kv().put("written", "elsewhere"));
        } finally {
            cluster.machines().of(agent.node()).powerOn();
        }
    }

    @Test
    void aKilledAgentAcceptsTheTokenOnceTheBlockHasEnded() {
        Injection killed = Chaos.on(cluster).kill(agent);
        try (killed) {
            assertThatThrownBy(() -> read(http, LIMIT)).isInstanceOf(IOException.class);
        }
        assertThat(cluster.consul(agent.node()).agent().self().raft()).isPresent();
    }

    @Test
    void aCutHitsTheApplicationAndNotTheTest() {
        awaitAnswer(http);
        Injection cut = Chaos.on(cluster).cutOff(agent);
        try (cut) {
            assertThatThrownBy(() -> read(http, Duration.ofSeconds(2))).isInstanceOf(HttpTimeoutException.class);
            assertThat(cluster.consul().kv().get("state")).isPresent();
        }
        awaitAnswer(http);
    }

    @Test
    void aDelayMakesAShortTimeoutFail() throws Exception {
        Injection slow = Chaos.on(cluster).slowDown(agent, Duration.ofSeconds(1));
        try (slow) {
            assertThat(read(http, LIMIT)).isEqualTo("open");
            assertThatThrownBy(() -> read(http, Duration.ofMillis(500))).isInstanceOf(HttpTimeoutException.class);
        }
    }

    @Test
    void theStoresAreEnoughAndOnlyTheirOwnerReadsThem() throws Exception {
        char[] password = agent.storePassword().toCharArray();
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(KeyStore.getInstance(agent.keyStore().toFile(), password), password);
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(KeyStore.getInstance(agent.trustStore().toFile(), password));
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);

        awaitAnswer(HttpClient.newBuilder().sslContext(context).build());
        assertThat(Files.getPosixFilePermissions(agent.keyStore()))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    private void awaitAnswer(HttpClient client) {
        await("the value", LIMIT).ignoreExceptions().until(() -> read(client, Duration.ofSeconds(5)), "open"::equals);
    }

    private String read(HttpClient client, Duration timeout) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(agent.uri().resolve("/v1/kv/state?raw"))
                .header("X-Consul-Token", agent.token().orElseThrow())
                .timeout(timeout)
                .build();
        return client.send(request, HttpResponse.BodyHandlers.ofString()).body();
    }
}
