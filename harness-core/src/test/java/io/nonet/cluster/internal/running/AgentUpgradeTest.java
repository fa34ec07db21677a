package io.nonet.cluster.internal.running;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.client.UnexpectedAnswerException;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.ExecResult;
import io.nonet.cluster.NotReadyException;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.Lease;
import io.nonet.cluster.internal.Owner;
import io.nonet.cluster.internal.ProvisionedCluster;
import io.nonet.cluster.internal.VersionCheck;
import io.nonet.cluster.testing.PartialMachine;
import io.nonet.cluster.testing.StandingCluster;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Subnet;
import io.nonet.topology.Topology;
import io.nonet.topology.config.internal.MachineFile;
import io.nonet.topology.config.internal.MachineFiles;
import io.nonet.topology.internal.Addresses;
import io.nonet.topology.pki.Identity;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
import okhttp3.tls.Certificates;
import okhttp3.tls.HandshakeCertificates;
import okhttp3.tls.HeldCertificate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgentUpgradeTest {
    private static final Topology NINE = Topology.nineNodes();
    private static final NodeSpec NODE = NINE.node("consul-0");
    private static final String WITHOUT_TERM = "1.15.99";
    private static final String ENVIRONMENT = "/etc/nonet/machine.env";

    private final MockWebServer agent = new MockWebServer();
    private final Map<String, String> files = new ConcurrentHashMap<>();
    private final List<String> done = new ArrayList<>();
    private volatile String running = "1.14.3";
    private boolean starts = true;
    /** The status of the checks by their services' names. */
    private volatile Map<String, String> checksBefore = Map.of();

    private volatile Map<String, String> checksAfter = Map.of();
    private volatile Map<String, String> checksAtServers = Map.of();

    @TempDir
    private Path folder;

    @BeforeEach
    void start() throws IOException {
        Identity identity = StandingCluster.secrets().of(NODE);
        agent.useHttps(new HandshakeCertificates.Builder()
                .heldCertificate(HeldCertificate.decode(identity.certificatePem() + identity.privateKeyPem()))
                .addTrustedCertificate(Certificates.decodeCertificatePem(
                        StandingCluster.secrets().caCertificatePem()))
                .build()
                .sslSocketFactory());
        agent.setDispatcher(new Dispatcher() {
            @Override
            public MockResponse dispatch(RecordedRequest request) {
                return new MockResponse.Builder()
                        .body(answer(request.getUrl().encodedPath()))
                        .build();
            }
        });
        agent.start(InetAddress.getByName("127.0.0.1"), 0);
        Addresses addresses = Addresses.assign(NINE, Subnet.parse("10.64.0.0/24"));
        MachineFiles.render(NINE, NODE, addresses, StandingCluster.secrets())
                .forEach(file -> files.put(file.path(), file.content()));
    }

    @AfterEach
    void stop() {
        agent.close();
    }

    @Test
    void upgradesTheAgentAndRecordsTheVersionForOtherProcesses() throws IOException {
        RunningCluster cluster = cluster();
        upgrade(cluster, "1.15.4");

        assertThat(done).containsExactly("install CONSUL 1.15.4", "write", "restart");
        assertThat(files.get(ENVIRONMENT)).contains("CONSUL_VERSION=1.15.4\n", "NODE=consul-0\n");
        assertThat(cluster.topology().versionsOf(Agent.CONSUL)).isEqualTo("1.14.3, consul-0=1.15.4");
        assertThat(found()).contains(cluster.topology());
        Path kept = folder.resolve(".nonet/nonet/versions.json");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(kept)))
                .isEqualTo("rw-------");

        cluster.directory().delete();
        assertThat(folder.resolve(".nonet")).doesNotExist();
    }

    @Test
    void withoutUpgradesTheTopologyIsAsLaunched() {
        cluster();

        assertThat(found()).contains(NINE);
    }

    @Test
    void aNewClusterOfTheSameNameHasNoUpgrades() {
        upgrade(cluster(), "1.15.4");
        cluster();

        assertThat(found()).contains(NINE);
    }

    @Test
    void doesNothingIfTheAgentRunsTheVersion() {
        upgrade(cluster(), "1.14.3");

        assertThat(done).isEmpty();
    }

    @Test
    void completesAnUpgradeThatWasKilledBeforeTheRestart() {
        RunningCluster cluster = cluster();
        cluster.currentTopology().recordUpgrade(NODE, Agent.CONSUL, "1.15.4");

        upgrade(cluster, "1.15.4");

        assertThat(running).isEqualTo("1.15.4");
    }

    @Test
    void failsWithTheAgentsLogIfItDoesNotStart() {
        starts = false;

        assertThatThrownBy(() -> upgrade(cluster(), "1.15.4"))
                .isInstanceOf(NotReadyException.class)
                .hasMessageContaining("consul-0: Consul is not running version 1.15.4")
                .hasMessageContaining("it reports version 1.14.3")
                .hasMessageContaining("unknown key grpc_tls");
    }

    @Test
    void waitsForChecksAtTheAgentWhileTheServersShowTheOldState() {
        checksBefore = Map.of("web", "passing");
        checksAfter = Map.of("web", "critical");
        checksAtServers = checksBefore;

        assertThatThrownBy(() -> upgrade(cluster(), "1.15.4"))
                .isInstanceOf(NotReadyException.class)
                .hasMessageContaining(
                        "consul-0: checks that passed before the upgrade do not pass again: web check is critical.");
    }

    @Test
    void waitsUntilTheServersKnowThatChecksPass() {
        checksBefore = Map.of("web", "passing");
        checksAfter = checksBefore;
        checksAtServers = Map.of("web", "critical");

        assertThatThrownBy(() -> upgrade(cluster(), "1.15.4"))
                .isInstanceOf(NotReadyException.class)
                .hasMessageContaining("web check is passing, but not yet for the servers");
    }

    @Test
    void doesNotWaitForChecksThatFailedBeforeAreGoneOrBelongToAgents() {
        checksBefore = Map.of("web", "passing", "broken", "critical", "gone", "passing", "nomad-client", "passing");
        checksAfter = Map.of("web", "passing", "broken", "critical", "nomad-client", "critical");
        checksAtServers = checksAfter;

        upgrade(cluster(), "1.15.4");

        assertThat(running).isEqualTo("1.15.4");
    }

    @Test
    void namesAFieldThatTheNewVersionLacksAndThatVersion() {
        assertThatThrownBy(() -> upgrade(cluster(), WITHOUT_TERM))
                .isInstanceOf(UnexpectedAnswerException.class)
                .hasMessageContaining("Consul " + WITHOUT_TERM + " without the field Stats.raft.term,");
    }

    @Test
    void failsIfTheRecordOfUpgradesIsDamaged() throws IOException {
        upgrade(cluster(), "1.15.4");
        Files.writeString(folder.resolve(".nonet/nonet/versions.json"), "{");

        assertThatThrownBy(this::found)
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining("versions.json, which has the cluster's versions after an upgrade");
    }

    @Test
    void refusesUnsupportedProvidersAndVersions() {
        assertThatThrownBy(() -> cluster().upgrade(NODE, Agent.CONSUL, "1.15.4"))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining("on here do not support upgrades of a running cluster");
        assertThatThrownBy(() -> VersionCheck.requireUpgradable(NINE, NINE.withVersion(Agent.CONSUL, "1.13.9")))
                .isInstanceOf(EnvironmentUnusableException.class)
                .hasMessageContaining("Cannot change Consul from 1.14.3 to 1.13.9");
    }

    private static void upgrade(RunningCluster cluster, String version) {
        new AgentUpgrade(
                        cluster,
                        cluster.directory(),
                        cluster.currentTopology(),
                        cluster.machines(),
                        cluster.outages(),
                        cluster.credentials(),
                        cluster.reports(),
                        cluster.systems(),
                        cluster.procedure(),
                        NODE,
                        Agent.CONSUL,
                        version,
                        Duration.ofSeconds(1))
                .run();
    }

    private RunningCluster cluster() {
        return StandingCluster.of(folder, TestingMachine::new);
    }

    /** The topology as another process finds it. */
    private Optional<Topology> found() {
        Lease lease = new Lease(
                "run",
                Owner.current(),
                true,
                Instant.MAX,
                ClusterDirectory.of(folder, "nonet").path());
        return new ProvisionedCluster("nonet", Optional.of(NINE), Optional.of(lease), List.of(), true).current();
    }

    private String answer(String path) {
        return switch (path) {
            case "/v1/agent/checks" ->
                (running.equals("1.14.3") ? checksBefore : checksAfter)
                        .entrySet().stream()
                                .map(check -> '"' + check.getKey() + "\": " + json(check))
                                .collect(joining(",", "{", "}"));
            case "/v1/health/node/consul-0" ->
                checksAtServers.entrySet().stream().map(AgentUpgradeTest::json).collect(joining(",", "[", "]"));
            default -> running.equals(WITHOUT_TERM) ? self().replace("term", "epoch") : self();
        };
    }

    private static String json(Map.Entry<String, String> check) {
        return """
                {"Node": "consul-0", "CheckID": "%1$s", "Name": "%1$s check", "Status": "%2$s", "Output": "",
                 "ServiceID": "%1$s", "ServiceName": "%1$s"}
                """.formatted(check.getKey(), check.getValue());
    }

    private String self() {
        return """
                {"Config": {"Datacenter": "dc1", "NodeName": "consul-0", "NodeID": "1", "Server": true, "Version": "%s"},
                 "DebugConfig": {"ConsulRaftElectionTimeout": "1s"},
                 "Member": {"Name": "consul-0", "Addr": "10.64.0.11", "Port": 8301, "Tags": {}, "Status": 1},
                 "Stats": {"raft": {"state": "Follower", "term": "2", "applied_index": "7", "last_log_index": "7",
                  "commit_index": "7"}}}
                """.formatted(running);
    }

    /** A machine whose agent, when restarted, runs the version in its environment file. */
    private final class TestingMachine implements PartialMachine {
        private final NodeSpec node;

        TestingMachine(NodeSpec node) {
            this.node = node;
        }

        @Override
        public NodeSpec node() {
            return node;
        }

        @Override
        public URI consul() {
            return URI.create("https://127.0.0.1:" + agent.getPort());
        }

        @Override
        public Optional<URI> nomad() {
            return Optional.empty();
        }

        @Override
        public ExecResult exec(Duration limit, List<String> command) {
            if (command.get(0).equals("cat")) {
                return new ExecResult(0, requireNonNull(files.get(command.get(1))), "");
            }
            assertThat(command.get(2)).contains("restart /etc/service/consul");
            done.add("restart");
            if (starts) {
                running = requireNonNull(files.get(ENVIRONMENT)).replaceAll("(?s).*CONSUL_VERSION=([^\n]*)\n.*", "$1");
            }
            return new ExecResult(0, "", "");
        }

        @Override
        public void install(Agent program, String version) {
            done.add("install " + program + " " + version);
        }

        @Override
        public void write(List<MachineFile> written) {
            done.add("write");
            written.forEach(file -> files.put(file.path(), file.content()));
        }

        @Override
        public String log(Service service, int lines) {
            return "unknown key grpc_tls";
        }
    }
}
