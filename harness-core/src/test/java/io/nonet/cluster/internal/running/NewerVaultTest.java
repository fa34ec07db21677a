package io.nonet.cluster.internal.running;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.testing.PartialMachine;
import io.nonet.cluster.testing.StandingCluster;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.TokenNames;
import io.nonet.topology.pki.Identity;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
import okhttp3.tls.HandshakeCertificates;
import okhttp3.tls.HeldCertificate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One fake server is a Nomad with workload identities, and a Vault 2.0 that answers with what was written. */
class NewerVaultTest {
    private static final Topology TOPOLOGY =
            Topology.nineNodes().toBuilder().vault(true).build().withVersion(Agent.NOMAD, "1.10.5");

    private final MockWebServer server = new MockWebServer();
    private final List<String> deleted = new CopyOnWriteArrayList<>();
    private final Map<String, String> answers = new ConcurrentHashMap<>(Map.of(
            "/v1/sys/health", "{}",
            "/v1/nodes", "[]",
            "/v1/sys/auth", "{\"data\": {\"token/\": {}}}",
            "/v1/sys/mounts", "{\"data\": {\"sys/\": {}, \"agent-registry/\": {}, \"kv/\": {}}}",
            "/v1/sys/policies/acl", "{\"data\": {\"keys\": [\"default\", \"default-ceiling\", \"shop\"]}}"));

    @TempDir
    private Path folder;

    @BeforeEach
    void start() throws IOException {
        Identity identity = StandingCluster.secrets().of(TOPOLOGY.nomadServers().get(0));
        server.useHttps(new HandshakeCertificates.Builder()
                .heldCertificate(HeldCertificate.decode(identity.certificatePem() + identity.privateKeyPem()))
                .build()
                .sslSocketFactory());
        server.setDispatcher(new Dispatcher() {
            @Override
            public MockResponse dispatch(RecordedRequest request) {
                String path = request.getUrl().encodedPath();
                if (request.getMethod().equals("DELETE")) {
                    deleted.add(path);
                } else if (request.getBody() != null && request.getMethod().equals("PUT")) {
                    answers.put(path, "{\"data\": " + request.getBody().utf8() + "}");
                }
                return new MockResponse.Builder()
                        .code(request.getMethod().equals("GET") && !answers.containsKey(path) ? 404 : 200)
                        .body(answers.getOrDefault(path, "{}"))
                        .build();
            }
        });
        server.start(InetAddress.getByName("127.0.0.1"), 0);
        signsWith("A");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void isNotReadyWhileNomadSignsWithAKeyThatItDoesNotKnow() {
        ClusterVault vault = vault();
        vault.admitNomad();
        assertThat(vault.problems()).isEmpty();

        signsWith("B");
        assertThat(vault.problems()).singleElement().asString().contains("keys", "nonet heal");

        vault.followNomad();
        assertThat(vault.problems()).isEmpty();
    }

    @Test
    void aResetWithoutANoteOfTheStartKeepsWhatVaultRefusesToDelete() {
        vault().reset();

        assertThat(deleted).containsExactly("/v1/sys/mounts/kv", "/v1/sys/policies/acl/shop");
    }

    private void signsWith(String letter) {
        answers.put("/.well-known/jwks.json", "{\"keys\": [{\"kty\": \"OKP\", \"x\": \"" + letter.repeat(43) + "\"}]}");
    }

    private ClusterVault vault() {
        URI address = URI.create("https://127.0.0.1:" + server.getPort());
        RunningCluster cluster =
                StandingCluster.of(TOPOLOGY, folder, node -> new Served(node, address), System::nanoTime);
        cluster.directory()
                .writeTokens(
                        Map.of(TokenNames.VAULT_OPERATOR, "a-root-token", TokenNames.NOMAD_IN_VAULT, "another-token"));
        return cluster.clusterVault();
    }

    private record Served(NodeSpec node, URI vault) implements PartialMachine {
        @Override
        public Optional<URI> nomad() {
            return Optional.of(vault);
        }
    }
}
