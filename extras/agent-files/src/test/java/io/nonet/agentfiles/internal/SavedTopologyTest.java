package io.nonet.agentfiles.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.topology.Agent;
import io.nonet.topology.ConfigurationFile;
import io.nonet.topology.Layout;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.topology.file.TopologyFile;
import io.nonet.topology.internal.EffectiveSettings;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SavedTopologyTest {
    @Test
    void agentsBehaveTheSameWithoutTheirFolder() {
        Topology derived = AgentFilesReader.ofTexts(
                        "production",
                        Map.of(
                                "consul/consul.hcl", "server = true\nbootstrap_expect = 3\nleave_on_terminate = true",
                                "server/nomad.hcl",
                                        "server { enabled = true\nbootstrap_expect = 3\nheartbeat_grace = \"1m\" }",
                                "client/nomad.hcl",
                                        "client { enabled = true\nservers = [\"a\"]\nmax_kill_timeout = \"9s\" }"),
                        List.of())
                .toBuilder()
                .configuration(
                        ConfigurationFile.of(Agent.CONSUL, "a/x.hcl", "log_level = \"trace\""),
                        ConfigurationFile.of(Agent.NOMAD, "b/x.hcl", "log_level = \"warn\"", Role.NOMAD_CLIENT))
                .build();
        for (Topology topology :
                List.of(derived, derived.toBuilder().layout(Layout.THREE).build())) {
            Topology read = TopologyFile.parse(
                    "saved.yaml",
                    TopologyFile.write(topology),
                    path -> TopologyFile.configurationFiles(topology).get(path).text());

            assertThat(read.nodes()).isEqualTo(topology.nodes());
            assertThat(read.raftMultiplier()).isEqualTo(topology.raftMultiplier());
            assertThat(allSettings(read)).isEqualTo(allSettings(topology)).anyMatch(setting -> setting.contains("9s"));
        }
    }

    private static List<String> allSettings(Topology topology) {
        return topology.agents().stream()
                .flatMap(agent -> topology.nodes(agent).stream()
                        .flatMap(node -> EffectiveSettings.of(topology, node, agent).all().stream()))
                .map(setting -> setting.key() + setting.values())
                .toList();
    }
}
