package io.nonet.cluster.internal.running;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.cluster.Service;
import io.nonet.cluster.internal.NodeNames;
import io.nonet.cluster.internal.ServiceControl;
import io.nonet.cluster.testing.PartialMachine;
import io.nonet.cluster.testing.StandingCluster;
import io.nonet.topology.Agent;
import io.nonet.topology.ConfigurationFile;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.pki.Identity;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One fake server is all Nomad agents. It lists each client as ready, eligible and with healthy drivers. */
class ClientReadinessTest {
    private static final Topology TOPOLOGY = Topology.nineNodes();

    private static final String NODE = """
            {"ID": "%1$s", "Name": "%1$s", "Status": "ready", "SchedulingEligibility": "eligible", "Drain": false, "CreateIndex": 1,
             "Drivers": {"docker": %2$s, "exec": %2$s, "raw_exec": %2$s}, "Attributes": {%3$s}, "Meta": {}, "NodeResources": null,
             "ReservedResources": null, "DrainStrategy": null, "LastDrain": null}""";

    private final MockWebServer server = new MockWebServer();
    private volatile Set<String> withoutConsul = Set.of();
    private volatile String heartbeat = "12s";
    private volatile Map<Service, Integer> secondsUp = Map.of(Service.NOMAD, 600, Service.CONSUL, 600);

    @TempDir
    private Path folder;

    @BeforeEach
    void start() throws IOException {
        Identity identity = StandingCluster.secrets().of(TOPOLOGY.nomadServers().getFirst());
        server.useHttps(new HandshakeCertificates.Builder()
                .heldCertificate(HeldCertificate.decode(identity.certificatePem() + identity.privateKeyPem()))
                .build()
                .sslSocketFactory());
        server.setDispatcher(new Dispatcher() {
            @Override
            public MockResponse dispatch(RecordedRequest request) {
                return new MockResponse.Builder()
                        .body(answer(request.getUrl().encodedPath()))
                        .build();
            }
        });
        server.start(InetAddress.getByName("127.0.0.1"), 0);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void aClientIsReadyOnlyOnceTheServersKnowThatItHasFoundConsul() {
        withoutConsul = Set.of("nomad-client-1");
        assertThat(problems(TOPOLOGY)).singleElement().asString().contains("nomad-client-1", "consul.version");

        withoutConsul = Set.of();
        assertThat(problems(TOPOLOGY)).isEmpty();
    }

    @Test
    void whatTheServersKnowFromBeforeARestartDoesNotCount() {
        heartbeat = "0s";

        assertThat(problems(TOPOLOGY)).hasSize(TOPOLOGY.nomadClients().size());
    }

    @Test
    void nomadAloneNeedsNoConsul() {
        withoutConsul = NodeNames.names(TOPOLOGY.nomadClients());

        assertThat(problems(TOPOLOGY.toBuilder().consul(false).build())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"3, 600, false", "600, 20, false", "40, 600, true"})
    void theUsersOwnFilesMayKeepAClientFromConsulAfterOneMoreLook(int nomad, int consul, boolean isReady) {
        ConfigurationFile own = ConfigurationFile.of(
                Agent.NOMAD, "own.hcl", "client { options = { \"fingerprint.denylist\" = \"consul\" } }");
        withoutConsul = Set.of("nomad-client-1");
        secondsUp = Map.of(Service.NOMAD, nomad, Service.CONSUL, consul);

        assertThat(problems(TOPOLOGY.toBuilder().configuration(own).build())).hasSize(isReady ? 0 : 1);
    }

    private List<String> problems(Topology topology) {
        URI address = URI.create("https://127.0.0.1:" + server.getPort());
        ServiceControl services = (ServiceControl) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ServiceControl.class},
                (_, _, service) -> "run: agent: (pid 9) " + secondsUp.get(service[0]) + "s; run: log: (pid 8) 1s");
        RunningCluster cluster =
                StandingCluster.of(topology, folder, node -> new Served(node, address, services), System::nanoTime);
        return new NomadControl(cluster, cluster.directory(), cluster.machines(), cluster.credentials())
                .conditions()
                .getFirst()
                .problems();
    }

    private String answer(String path) {
        return switch (path) {
            case "/v1/status/leader" -> "\"10.64.0.14:4647\"";
            case "/v1/agent/self" -> """
                    {"config": {"Version": {"Version": "1.6.3"}}, "member": {"Name": "a", "Addr": "", "Port": 0, "Tags": {}, "Status": "none"},
                     "stats": {"client": {"heartbeat_ttl": "%s"}}}""".formatted(heartbeat);
            case "/v1/nodes" ->
                TOPOLOGY.nomadClients().stream()
                        .map(client -> node(client.name()))
                        .collect(Collectors.joining(",", "[", "]"));
            default -> node(path.replace("/v1/node/", ""));
        };
    }

    private String node(String name) {
        return NODE.formatted(
                name,
                "{\"Detected\": true, \"Healthy\": true, \"HealthDescription\": \"\"}",
                withoutConsul.contains(name) ? "" : "\"consul.version\": \"1.14.3\"");
    }

    private record Served(NodeSpec node, URI consul, ServiceControl services) implements PartialMachine {
        @Override
        public Optional<URI> nomad() {
            return Optional.of(consul);
        }
    }
}
