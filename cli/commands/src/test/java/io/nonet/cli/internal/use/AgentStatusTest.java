package io.nonet.cli.internal.use;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.nonet.cli.TestingMachine;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.cluster.testing.StandingCluster;
import io.nonet.operator.Operator;
import io.nonet.operator.internal.CheckedStatus.AgentStatus;
import io.nonet.operator.internal.CheckedStatus.NodeStatus;
import io.nonet.operator.internal.StatusCheck;
import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import io.nonet.topology.pki.Identity;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the status of agents with fake agents that answer over HTTPS. All others refuse connections. */
class AgentStatusTest {
    private static final Topology NINE = Topology.nineNodes();
    private static final String MEMBERS = """
            [{"Name":"consul-0","Addr":"10.64.0.11","Port":8301,"Tags":{},"Status":1},
             {"Name":"consul-1","Addr":"10.64.0.12","Port":8301,"Tags":{},"Status":4}]""";

    private final Map<String, HttpsServer> servers = new HashMap<>();
    private final AtomicInteger callsToMiss = new AtomicInteger();

    @TempDir
    private Path folder;

    @AfterEach
    void close() {
        servers.values().forEach(server -> server.stop(0));
    }

    @Test
    void singleServerOfThreeIsNotTheLeader() throws Exception {
        startAgent("consul-0", "10.64.0.11");

        List<NodeStatus> seen = check().nodes();

        assertThat(seen.get(0).consul()).hasValueSatisfying(agent -> {
            assertThat(agent.status()).isEqualTo("alive");
            assertThat(agent.leader()).isFalse();
        });
        assertThat(seen.get(1).consul().map(AgentStatus::status)).contains("no answer");
    }

    @Test
    void leaderIsTheOneThatMostServersName() throws Exception {
        startAgent("consul-0", "10.64.0.11");
        startAgent("consul-1", "10.64.0.11");
        startAgent("consul-2", "10.64.0.13");

        List<NodeStatus> seen = check().nodes();

        assertThat(seen.stream()
                        .filter(node ->
                                node.consul().filter(AgentStatus::leader).isPresent())
                        .map(node -> node.spec().name()))
                .containsExactly("consul-0");
        assertThat(seen.get(1).consul().map(AgentStatus::status)).contains("failed");
        assertThat(check().problems(seen))
                .contains("consul-1: expected the Consul agent to be alive, found failed")
                .noneMatch(problem -> problem.startsWith("consul-0"));
    }

    @Test
    void anAgentThatMissesTheFirstLookIsNotSilent() throws Exception {
        startAgent("consul-0", "10.64.0.11");
        // The calls of one look: whether it answers, and who leads.
        callsToMiss.set(2);

        List<NodeStatus> seen = check().nodes();

        assertThat(seen.get(0).consul().map(AgentStatus::status)).contains("alive");
        assertThat(seen.get(1).consul().map(AgentStatus::status)).contains("no answer");
    }

    @Test
    void saysOnceWhatIsWrongWithSeveralAgents() throws Exception {
        startAgent("consul-0", "10.64.0.11");

        assertThat(check().problems(check().nodes()))
                .filteredOn(problem -> problem.contains("consul-1"))
                .singleElement()
                .asString()
                .startsWith("consul-1, consul-2, ");
    }

    @Test
    void silentMachinesAreNotCalledDown() {
        NodeStatus silent = new NodeStatus(
                NINE.node("consul-0"), "-", false, Optional.empty(), Optional.empty(), Optional.of("no route"));

        assertThat(check().problems(List.of(silent)))
                .containsExactly("The machine of consul-0 does not answer, but may still run: no route.");
    }

    @Test
    void anErrorIsAnAnswer() throws Exception {
        startAgent("consul-0", "10.64.0.11");
        servers.get("consul-0").removeContext("/v1/status/leader");
        servers.get("consul-0").createContext("/v1/status/leader", exchange -> {
            exchange.sendResponseHeaders(500, 0);
            exchange.getResponseBody().write("No known Consul servers".getBytes(UTF_8));
            exchange.close();
        });

        assertThatThrownBy(cluster().systems().consul()::leader)
                .hasMessageContaining("consul-0: error 500 (No known Consul servers)");
    }

    @Test
    void withoutALeaderEnvChoosesAServerThatAnswersAndWarnsIfNoneDoes() throws Exception {
        startAgent("consul-2", "10.64.0.11");
        List<String> warnings = new CopyOnWriteArrayList<>();

        TargetAgents agents = TargetAgents.of(cluster(), null, warnings::add);

        assertThat(agents.consul().map(machine -> machine.node().name())).contains("consul-2");
        assertThat(warnings).singleElement().asString().startsWith("No Nomad server answers.");
    }

    @Test
    void aCheckKeepsNothingThatLeadsToAnotherCluster() throws Exception {
        startAgent("consul-0", "10.64.0.11");
        Map<String, String> environment = new HashMap<>(Map.of(
                "VAULT_ADDR", "production",
                "VAULT_AGENT_ADDR", "production",
                "VAULT_TOKEN", "production",
                "CONSUL_HTTP_TOKEN_FILE", "production",
                "NOMAD_REGION", "production",
                "NOMAD_VAR_count", "3"));
        RunningCluster cluster = cluster();

        TargetAgents.of(cluster, "consul-0").connect(environment, cluster, cluster.directory());

        assertThat(environment)
                .doesNotContainValue("production")
                .containsEntry(
                        "CONSUL_HTTP_ADDR",
                        cluster.machines().of("consul-0").consul().toString())
                .containsEntry("NOMAD_ADDR", ClientVariables.NOWHERE)
                .containsEntry("VAULT_ADDR", ClientVariables.NOWHERE)
                .containsEntry("NOMAD_VAR_count", "3");
    }

    @Test
    void theOperatorHasTheStatus() throws Exception {
        startAgent("consul-0", "10.64.0.11");
        startAgent("consul-2", "10.64.0.11");

        Operator.Status status = Operator.on(cluster()).status();

        assertThat(status.isReady()).isFalse();
        assertThat(status.leader(Agent.CONSUL)).contains(NINE.node("consul-0"));
        assertThat(status.leader(Agent.NOMAD)).isEmpty();
        assertThat(status.of("consul-0", Agent.CONSUL)).isEqualTo("alive");
        assertThat(status.of("consul-1", Agent.CONSUL)).isEqualTo("no answer");
        assertThatThrownBy(() -> status.of("consul-0", Agent.NOMAD)).hasMessage("consul-0 does not run Nomad");
    }

    private StatusCheck check() {
        return StatusCheck.ignoringFaults(cluster(), "");
    }

    private RunningCluster cluster() {
        return StandingCluster.of(
                folder,
                node -> new TestingMachine(
                        node,
                        "10.64.0.1" + (NINE.nodes().indexOf(node) + 1),
                        servers.containsKey(node.name())
                                ? servers.get(node.name()).getAddress().getPort()
                                : 1,
                        true));
    }

    /** Starts a fake Consul agent for a node. It names the server at this address as the leader. */
    private void startAgent(String node, String leader) throws Exception {
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(
                new HttpsConfigurator(tls(StandingCluster.secrets().of(NINE.node(node)))));
        server.createContext("/v1/status/leader", exchange -> send(exchange, "\"" + leader + ":8300\""));
        server.createContext("/v1/agent/members", exchange -> send(exchange, MEMBERS));
        server.start();
        servers.put(node, server);
    }

    private void send(HttpExchange exchange, String json) throws IOException {
        if (callsToMiss.getAndDecrement() > 0) {
            return;
        }
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(200, json.length());
        exchange.getResponseBody().write(json.getBytes(UTF_8));
        exchange.close();
    }

    private static SSLContext tls(Identity identity) throws Exception {
        Certificate[] chain = CertificateFactory.getInstance("X.509")
                .generateCertificates(
                        new ByteArrayInputStream(identity.certificatePem().getBytes(UTF_8)))
                .toArray(Certificate[]::new);
        byte[] key = Base64.getMimeDecoder()
                .decode(identity.privateKeyPem().replaceAll("-----(BEGIN|END) PRIVATE KEY-----", ""));
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry(
                "agent",
                KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(key)),
                new char[0],
                chain);
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, new char[0]);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        return context;
    }
}
