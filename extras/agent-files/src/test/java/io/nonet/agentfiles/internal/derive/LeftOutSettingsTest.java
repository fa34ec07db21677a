package io.nonet.agentfiles.internal.derive;

import static io.nonet.agentfiles.internal.derive.DerivedClusterTest.CLIENT;
import static io.nonet.agentfiles.internal.derive.DerivedClusterTest.CONSUL_SERVER;
import static io.nonet.agentfiles.internal.derive.DerivedClusterTest.SERVER;
import static io.nonet.agentfiles.internal.derive.DerivedClusterTest.like;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nonet.topology.Agent;
import io.nonet.topology.ConfigurationFile;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import io.nonet.topology.file.TopologyFile;
import io.nonet.topology.internal.LeftOutSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeftOutSettingsTest {
    private static Topology with(Agent agent, String text) {
        return like(
                "consul.d/a.hcl", CONSUL_SERVER, "nomad.d/a.hcl", SERVER + CLIENT, agent.label() + ".d/b.hcl", text);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            NOMAD  | client { node_max_allocs = 2 }                  | client.node_max_allocs     | 1.10.5
            NOMAD  | server { job_max_count = 4 }                    | server.job_max_count       | 1.11.3
            NOMAD  | rpc { dial_timeout = "1s" }                     | rpc.dial_timeout           | 2.0.7
            CONSUL | limits { request_limits { write_rate = 3 } }    | limits.request_limits.write_rate | 1.22.7""")
    void aNewerSettingIsAGapUntilTheSuggestedVersionIsNamed(Agent agent, String text, String key, String version) {
        Topology topology = with(agent, text);

        assertThat(LeftOutSettings.gaps(topology))
                .singleElement()
                .asString()
                .contains(key, "b.hcl:1", "--" + agent.label() + " " + version);
        assertThat(LeftOutSettings.gaps(topology.withVersion(agent, version))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            NOMAD  | ui { show_cli_hints = true }
            NOMAD  | client { node_max_allocs = 0 }
            NOMAD  | server { heartbeat_grace = "20s" }
            CONSUL | telemetry { enable_host_metrics = true }""")
    void whatIsGivenOrCannotChangeAnOutcomeIsNoGap(Agent agent, String text) {
        assertThat(LeftOutSettings.gaps(with(agent, text))).isEmpty();
    }

    @Test
    void aKeyThatTheTableLacksIsAGapUntilAFileGivesItToTheAgents() {
        String text = "client { of_next_year = 3 }";
        Topology topology = with(Agent.NOMAD, text).withVersion(Agent.NOMAD, "2.9.0");

        assertThat(LeftOutSettings.gaps(topology)).singleElement().asString().contains("client.of_next_year");
        assertThat(LeftOutSettings.gaps(topology.toBuilder()
                        .configuration(ConfigurationFile.of(Agent.NOMAD, "more.hcl", text))
                        .build()))
                .isEmpty();
    }

    @Test
    void onlyTheDefaultVersionThatWasNamedRefusesANewerSetting() {
        Topology topology = with(Agent.NOMAD, "client { node_max_allocs = 2 }");

        LeftOutSettings.requireNoneForNamedVersions(topology.withVersion(Agent.CONSUL, "1.14.3"));
        assertThatThrownBy(
                        () -> LeftOutSettings.requireNoneForNamedVersions(topology.withVersion(Agent.NOMAD, "1.6.3")))
                .isInstanceOf(TopologyException.class)
                .hasMessageContaining("client.node_max_allocs");
    }

    @Test
    void aSavedTopologyNamesNoVersionThatItsUserHasNotNamed() {
        Topology saved = TopologyFile.parse(
                "saved.yaml", TopologyFile.write(Topology.nineNodes().withVersion(Agent.CONSUL, "1.14.3")));

        assertThat(saved.namesVersion(Agent.CONSUL)).isTrue();
        assertThat(saved.namesVersion(Agent.NOMAD)).isFalse();
    }
}
