package io.nonet.topology.config.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.topology.Agent;
import io.nonet.topology.ConfigurationFile;
import io.nonet.topology.Driver;
import io.nonet.topology.Layout;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.Subnet;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import io.nonet.topology.Versions;
import io.nonet.topology.internal.Addresses;
import io.nonet.topology.pki.internal.ClusterSecrets;
import io.nonet.topology.pki.internal.SecretsIssuer;
import io.nonet.topology.settings.internal.ConfigurationFiles;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class MachineFilesTest {
    private static final Topology NINE = Topology.nineNodes();
    private static final Addresses ADDRESSES = Addresses.assign(NINE, Subnet.parse("10.83.7.0/24"));
    private static final ClusterSecrets SECRETS =
            new SecretsIssuer(NINE, ClusterSecrets.DEFAULT_LIFETIME, Clock.systemUTC()).issue(ADDRESSES);

    @Test
    void givesAHomeToTheVersionsOfConsulThatNeedOne() {
        assertThat(List.of("1.17.3", "1.18.0", "1.18.1", "1.18.2"))
                .filteredOn(version -> byPath(Topology.nineNodes().withVersion(Agent.CONSUL, version), "consul-0")
                        .get("/etc/nonet/machine.env")
                        .content()
                        .contains("export HOME="))
                .containsExactly("1.18.0", "1.18.1");
    }

    @Test
    void consulServersGetNoNomadConfiguration() {
        assertThat(render("consul-0"))
                .extracting(MachineFile::path)
                .containsExactlyInAnyOrder(
                        "/etc/nonet/tls/ca.pem",
                        "/etc/nonet/tls/node.pem",
                        "/etc/nonet/tls/node-key.pem",
                        "/etc/nonet/machine.env",
                        "/etc/nonet/link/toxiproxy.json",
                        "/etc/nonet/link/rules.nft",
                        "/etc/service/link/run",
                        "/etc/service/pulse/run",
                        "/etc/consul.d/consul.json");
    }

    @Test
    void nomadNodesGetANomadConfiguration() {
        assertThat(byPath("nomad-server-0")).hasSize(11).containsKey("/etc/nomad.d/nomad.json");
        assertThat(byPath("nomad-client-0")).containsKey("/etc/nomad.d/nomad.json");
    }

    @Test
    void onlyFilesWithKeysHaveMode0600() {
        for (NodeSpec node : NINE.nodes()) {
            for (MachineFile file : render(node.name())) {
                boolean holdsKey = file.content().contains("PRIVATE KEY")
                        || file.content().contains(SECRETS.consulGossipKey())
                        || file.content().contains(SECRETS.nomadGossipKey())
                        || file.path().equals("/etc/nomad.d/nomad.json");
                assertThat(file.mode())
                        .as(file.path())
                        .isEqualTo(
                                holdsKey
                                        ? 0600
                                        : file.path().matches("/(etc/service|usr/local/sbin)/.*") ? 0755 : 0644);
            }
        }
    }

    @Test
    void nodesGetTheirOwnCertificateAndKey() {
        Map<String, MachineFile> files = byPath("nomad-client-1");
        var identity = SECRETS.of(NINE.node("nomad-client-1"));

        assertThat(files.get("/etc/nonet/tls/ca.pem").content()).isEqualTo(SECRETS.caCertificatePem());
        assertThat(files.get("/etc/nonet/tls/node.pem").content()).isEqualTo(identity.certificatePem());
        assertThat(files.get("/etc/nonet/tls/node-key.pem").content()).isEqualTo(identity.privateKeyPem());
    }

    @Test
    void consulAndNomadHaveDifferentGossipKeys() {
        Map<String, MachineFile> files = byPath("nomad-server-1");

        assertThat(files.get("/etc/consul.d/consul.json").content())
                .contains(SECRETS.consulGossipKey())
                .doesNotContain(SECRETS.nomadGossipKey());
        assertThat(files.get("/etc/nomad.d/nomad.json").content())
                .contains(SECRETS.nomadGossipKey())
                .doesNotContain(SECRETS.consulGossipKey());
    }

    @Test
    void environmentHasVersionsAndServers() {
        assertThat(environment(NINE, "consul-0")).startsWith("NODE=consul-0\nCLUSTER=nonet\nCONSUL_VERSION=1.14.3\n");
        assertThat(environment(NINE, "nomad-server-0")).contains("CONSUL_VERSION=1.14.3\nNOMAD_VERSION=1.6.3\n");
        assertThat(environment(NINE, "nomad-client-0").lines())
                .contains(
                        "RUNS_TASKS=yes",
                        "NOMAD_SERVERS='10.83.7.14 10.83.7.15 10.83.7.16'",
                        "BEFORE_NOMAD='port:8501 docker port:8653:10.83.7.17'");
        assertThat(environment(Topology.of(Layout.THREE), "node-0").lines()).contains("NOMAD_SERVERS=''");
    }

    @Test
    void dockerRunsOnlyWithTheDockerDriver() {
        Topology without =
                NINE.toBuilder().drivers(Driver.EXEC, Driver.RAW_EXEC).build();

        assertThat(environment(without, "nomad-client-0")).doesNotContain("docker");
    }

    @Test
    void theSameArgumentsGiveTheSameFiles() {
        assertThat(render("nomad-client-0")).isEqualTo(render("nomad-client-0"));
    }

    @Test
    void toStringOmitsTheContent() {
        assertThat(render("nomad-client-0"))
                .allSatisfy(file -> assertThat(file.toString())
                        .contains(file.path())
                        .doesNotContain(file.content().substring(0, 10)));
        assertThat(new MachineFile("/x", "secret", 0600))
                .hasToString("MachineFile[path=/x, content=(6 characters), mode=0600]");
    }

    @Test
    void rejectsANodeOfAnotherTopology() {
        var stranger = new NodeSpec("stranger", Role.NOMAD_CLIENT);

        assertThatThrownBy(() -> MachineFiles.render(NINE, stranger, ADDRESSES, SECRETS))
                .isInstanceOf(TopologyException.class)
                .hasMessageContaining("found \"stranger\"");
    }

    @Test
    void userFilesAreReadLastAndByRootAlone() {
        Topology own = NINE.toBuilder()
                .configuration(
                        ConfigurationFile.of(Agent.NOMAD, "some folder/a b.json", "{\"ui\": {}}"),
                        ConfigurationFile.of(Agent.NOMAD, "a.hcl", "client {}", Role.NOMAD_CLIENT))
                .build();

        assertThat(MachineFiles.render(own, own.node("nomad-client-0"), ADDRESSES, SECRETS))
                .endsWith(
                        new MachineFile("/etc/nomad.d/user-01-a-b.json", "{\"ui\": {}}", 0600),
                        new MachineFile("/etc/nomad.d/user-02-a.hcl", "client {}", 0600));
        assertThat(MachineFiles.render(own, own.node("consul-0"), ADDRESSES, SECRETS))
                .isEqualTo(render("consul-0"));
    }

    /** Every key that Nonet sets is either reserved, or in this list of keys that users may set, too. */
    @Test
    void keysThatNonetSetsAreReservedOrListedHere() {
        Set<String> free = Set.of(
                "connect",
                "ui_config",
                "disable_update_check",
                "log_level",
                "performance",
                "retry_interval",
                "leave_on_terminate",
                "leave_on_interrupt",
                "ui",
                "client",
                "server",
                "consul",
                "plugin");
        for (Agent agent : Agent.values()) {
            String file = "/etc/%1$s.d/%1$s.json".formatted(agent.label());
            TestingNodes.json(byPath("nomad-server-0").get(file).content())
                    .fieldNames()
                    .forEachRemaining(key -> {
                        if (!free.contains(key)) {
                            assertThatThrownBy(() -> ConfigurationFiles.requireUsable(
                                            ConfigurationFile.of(agent, "x.hcl", key + " = 1")))
                                    .as(key)
                                    .isInstanceOf(TopologyException.class);
                        }
                    });
        }
    }

    @Test
    void upgradeChangesOnlyWhatDependsOnTheVersion() {
        Topology older = Topology.nineNodes().withVersions(new Versions("1.13.9", "1.4.3"));
        Map<String, MachineFile> before = byPath(older, "nomad-server-0");
        Map<String, MachineFile> after = byPath(older.withVersion(Agent.CONSUL, "1.14.3"), "nomad-server-0");

        List<MachineFile> changed = MachineFiles.upgrade(
                Agent.CONSUL, "1.14.3", path -> before.get(path).content());

        assertThat(changed)
                .extracting(MachineFile::path)
                .containsExactly("/etc/nonet/machine.env", "/etc/consul.d/consul.json");
        assertThat(changed)
                .allSatisfy(file ->
                        assertThat(file.mode()).isEqualTo(after.get(file.path()).mode()));
        assertThat(changed.get(0).content())
                .isEqualTo(after.get("/etc/nonet/machine.env").content());
        assertThat(TestingNodes.json(changed.get(1).content()))
                .isEqualTo(
                        TestingNodes.json(after.get("/etc/consul.d/consul.json").content()));
    }

    private static List<MachineFile> render(String name) {
        return MachineFiles.render(NINE, NINE.node(name), ADDRESSES, SECRETS);
    }

    private static Map<String, MachineFile> byPath(String name) {
        return byPath(NINE, name);
    }

    private static String environment(Topology topology, String name) {
        return TestingNodes.files(topology, name).environment();
    }

    private static Map<String, MachineFile> byPath(Topology topology, String node) {
        return MachineFiles.render(topology, topology.node(node), ADDRESSES, SECRETS).stream()
                .collect(Collectors.toMap(MachineFile::path, Function.identity()));
    }
}
