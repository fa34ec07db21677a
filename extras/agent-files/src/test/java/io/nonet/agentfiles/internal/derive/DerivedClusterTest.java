package io.nonet.agentfiles.internal.derive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.agentfiles.internal.AgentFilesReader;
import io.nonet.topology.Agent;
import io.nonet.topology.Driver;
import io.nonet.topology.HostVolume;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.file.TopologyFile;
import io.nonet.topology.internal.EffectiveSettings;
import io.nonet.topology.settings.internal.AgentSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class DerivedClusterTest {
    static final String CONSUL_SERVER = "data_dir = \"/d\"\nserver = true\nbootstrap_expect = 3\n";
    static final String CONSUL_CLIENT = "data_dir = \"/d\"\nretry_join = [\"192.0.2.1\"]\n";
    static final String SERVER = "server {\nenabled = true\nbootstrap_expect = 3\n}\n";
    static final String CLIENT = "client { enabled = true }\n";

    /** Takes a path and a text for each file. */
    static Topology like(String... files) {
        Map<String, String> texts = new HashMap<>();
        for (int i = 0; i < files.length; i += 2) {
            texts.put(files[i], files[i + 1]);
        }
        return AgentFilesReader.ofTexts("ours", texts, List.of());
    }

    private static Map<String, Long> roles(Topology topology) {
        return topology.nodes().stream().collect(Collectors.groupingBy(NodeSpec::rolesLabel, Collectors.counting()));
    }

    @Test
    void oneFileForEachRoleMakesNineNodesWhateverTheirNames() {
        Topology topology = like(
                "a.hcl",
                CONSUL_SERVER,
                "b.hcl",
                CONSUL_CLIENT,
                "c.hcl",
                SERVER,
                "d.json",
                "{\"client\": [{\"enabled\": true}]}");

        assertThat(topology.nodes()).isEqualTo(Topology.nineNodes().nodes());
        assertThat(topology.drivers()).containsExactly(Driver.DOCKER, Driver.EXEC);
    }

    @Test
    void eachKindOfMachineKeepsItsOwnSettings() {
        Topology topology = like(
                "core/etc/consul.d/consul.hcl",
                CONSUL_SERVER,
                "core/etc/nomad.d/nomad.hcl",
                SERVER,
                "edge/etc/consul.d/consul.hcl",
                "log_level = \"DEBUG\"",
                "edge/etc/nomad.d/nomad.hcl",
                CLIENT + "datacenter = \"East_1\"",
                "edge/etc/nomad.d/raw.hcl",
                "plugin \"raw_exec\" { config { enabled = true } }",
                "db/etc/consul.d/consul.hcl",
                CONSUL_CLIENT,
                "db/etc/nomad.d/nomad.hcl",
                "client { enabled = true node_pool = \"db\" host_volume \"Data\" { path = \"D:/x\" read_only = true } }");
        NodeSpec edge = topology.nodesIn("East_1").get(0);
        NodeSpec db = topology.nomadClients().get(0);

        assertThat(roles(topology)).isEqualTo(Map.of("servers", 3L, "nomad-client", 4L));
        assertThat(topology.nomadClients(Driver.RAW_EXEC)).isEqualTo(topology.nodesIn("East_1"));
        assertThat(db.client().pool()).contains("db");
        assertThat(db.client().hostVolumes()).containsExactly(new HostVolume("Data", "/srv/volumes/Data", true));
        assertThat(EffectiveSettings.of(topology, edge, Agent.CONSUL).text("log_level"))
                .contains("DEBUG");
        assertThat(EffectiveSettings.of(topology, db, Agent.CONSUL).text("log_level"))
                .isEmpty();
    }

    @Test
    void allFilesOfAnAgentsFolderMakeOneAgent() {
        assertThat(roles(like(
                        "nomad.d/server.hcl", SERVER, "nomad.d/client.hcl", CLIENT, "consul.d/c.hcl", CONSUL_SERVER)))
                .isEqualTo(Map.of("servers+client", 3L));
    }

    @Test
    void aCommonFileAddsToEachRoleAndOtherFilesAreSkipped() {
        Topology topology = like(
                "server.hcl",
                SERVER,
                "client.hcl",
                CLIENT,
                "base.hcl",
                "region = \"eu\" datacenter = \"north\" acl { enabled = true } vault { enabled = true }",
                "web.hcl",
                "job \"web\" { datacenters = [var.dc] }",
                "vault.hcl",
                "ui = true\nlistener \"tcp\" {}");

        assertThat(topology.datacenters()).containsExactly("north");
        assertThat(topology.region()).isEqualTo("eu");
        assertThat(List.of(topology.acl(), topology.vault(), topology.hasConsul()))
                .containsOnly(true);
    }

    @Test
    void namesAllAmbiguousPlacesAtOnce() {
        assertThatThrownBy(() -> like(
                        "a/nomad.d/x.hcl",
                        "\n\nregion = \"eu\"\n" + SERVER,
                        "b/nomad.d/x.hcl",
                        "\n\nregion = \"us\"\n" + SERVER,
                        "c/nomad.d/x.hcl",
                        "data_dir = \"/d\"",
                        "a/consul.d/x.hcl",
                        CONSUL_SERVER,
                        "a/consul.d/y.hcl",
                        "server = false"))
                .hasMessageContainingAll(
                        "a/nomad.d/x.hcl:3",
                        "b/nomad.d/x.hcl:3",
                        "c/nomad.d/x.hcl",
                        "a/consul.d/x.hcl:2",
                        "a/consul.d/y.hcl:1");
    }

    @Test
    void namesAllPlacesOfTemplatesAtOnce() {
        assertThatThrownBy(() -> like(
                        "nomad.hcl",
                        "datacenter = \"${dc}\"\n# {{ no }}\nbind_addr = \"{{ GetPrivateIP }}\"\nleave_on_interrupt = \"__R__\"\n"
                                + SERVER,
                        "consul.hcl.j2",
                        "encrypt = \"SECRET\"\nserver = {{ is_server }}"))
                .hasMessageContainingAll("nomad.hcl:4", "consul.hcl.j2:2")
                .hasMessageNotContainingAny("SECRET", "nomad.hcl:1");
    }

    @Test
    void aPlaceholderDoesNotMatterInWhatIsReplaced() {
        assertThat(like("nomad.hcl", "bind_addr = \"${ip}\" name = \"${host}\"" + SERVER + CLIENT)
                        .nodes())
                .hasSize(3);
    }

    @Test
    void theKeysOfATopologyFileOverrideWhatIsDerivedWhereverTheyStand() {
        Topology derived = like(
                "s.hcl", SERVER, "c.hcl", "client { enabled = true node_class = \"big\" max_kill_timeout = \"9s\" }");

        for (String nodes : List.of("nomad-clients: 1", "layout: single")) {
            Topology topology = TopologyFile.parse(
                    "t",
                    nodes + "\nraft-multiplier: 2\ndrivers: [raw_exec]\nlike: ours",
                    file -> "",
                    like -> like.map(folder -> derived));

            assertThat(topology.nomadClients()).singleElement().satisfies(node -> {
                AgentSettings nomad = EffectiveSettings.of(topology, node, Agent.NOMAD);
                assertThat(nomad.text("client.node_class")).contains("big");
                assertThat(nomad.text("client.max_kill_timeout")).contains("9s");
                assertThat(nomad.isOn("plugin.raw_exec.config.enabled", false)).isTrue();
                assertThat(EffectiveSettings.of(topology, node, Agent.CONSUL).text("performance.raft_multiplier"))
                        .contains("2");
            });
        }
    }
}
