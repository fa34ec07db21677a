package io.nonet.agentfiles.internal.derive;

import static io.nonet.agentfiles.internal.derive.DerivedClusterTest.CLIENT;
import static io.nonet.agentfiles.internal.derive.DerivedClusterTest.CONSUL_SERVER;
import static io.nonet.agentfiles.internal.derive.DerivedClusterTest.SERVER;
import static io.nonet.agentfiles.internal.derive.DerivedClusterTest.like;
import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.topology.Agent;
import io.nonet.topology.ConfigurationFile;
import io.nonet.topology.Layout;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.EffectiveSettings;
import io.nonet.topology.internal.LikeSummary;
import io.nonet.topology.internal.NodeFiles;
import io.nonet.topology.settings.internal.AgentSetting;
import io.nonet.topology.settings.internal.AgentSettings;
import io.nonet.topology.settings.internal.ConfigurationWriter;
import io.nonet.topology.settings.internal.SettingTable;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class UserBehaviourTest {
    private static Topology with(String consul, String nomad) {
        return like(
                "consul.d/a.hcl",
                CONSUL_SERVER,
                "consul.d/b.hcl",
                consul,
                "nomad.d/a.hcl",
                SERVER + CLIENT,
                "nomad.d/b.hcl",
                nomad);
    }

    private static AgentSettings settings(Topology topology, Agent agent) {
        return EffectiveSettings.of(topology, topology.nomadClients().get(0), agent);
    }

    @ParameterizedTest
    @EnumSource
    void whereTheFilesAreSilentNonetSetsNoBehaviour(Agent agent) {
        assertThat(settings(with("", ""), agent).values().map(AgentSetting::key))
                .contains("data_dir")
                .noneMatch(key -> key.matches(
                        ".*(multiplier|leave_on|retry_interval|auto_join|server_join|\\.servers|volumes|raw_exec).*"));
    }

    @Test
    void nomadJoinsByNonetsAddressesIfItHasAny() {
        AgentSettings nomad =
                settings(with("", "server { retry_join = [\"192.0.2.1\"] retry_interval = \"7s\" }"), Agent.NOMAD);

        assertThat(nomad.text("server.server_join.retry_interval")).contains("7s");
        assertThat(nomad.texts("server.server_join.retry_join")).containsExactly("10.0.0.12:4648", "10.0.0.13:4648");
    }

    @Test
    void olderOptionsAndReservedPortsHoldBesideNonets() {
        String text = "client { options { \"docker.volumes.enabled\" = \"1\" } reserved { reserved_ports = \"22\" } }";
        AgentSettings nomad = settings(with("", text), Agent.NOMAD);

        assertThat(nomad.text("plugin.docker.config.volumes.enabled")).contains("true");
        assertThat(nomad.text("plugin.docker.config.gc.image")).contains("false");
        assertThat(nomad.text("client.reserved.reserved_ports").orElseThrow())
                .startsWith("22,")
                .contains("20000-");
        assertThat(NodeFiles.textOf(ConfigurationFile.of(Agent.NOMAD, "x.hcl", text)))
                .contains("\"20000-20499,22\"");
    }

    @Test
    void aSettingOfANewerVersionIsNamedAndLeftOut() {
        String key = "client.drain_on_shutdown.deadline";
        Topology topology = with("", "client { drain_on_shutdown { deadline = \"1m\" } }");
        Topology older = topology.withVersion(Agent.NOMAD, "1.4.3");

        assertThat(settings(topology, Agent.NOMAD).text(key)).contains("1m");
        assertThat(settings(older, Agent.NOMAD).text(key)).isEmpty();
        assertThat(LikeSummary.brief(older)).anyMatch(line -> line.contains(key) && line.contains("nomad.d/b.hcl:1"));
    }

    @Test
    void anAssumedNumberOfNodesIsNamedOnlyWhileTheClusterHasIt() {
        Topology derived = like(
                "consul/server.hcl",
                "server = true",
                "nomad/server.hcl",
                "server { enabled = true }",
                "nomad/client.hcl",
                CLIENT);
        String consulServers = "3 Consul servers";
        String nomadServers = "3 Nomad servers";
        String clients = "3 Nomad clients";

        assertThat(assumed(derived)).contains(consulServers, nomadServers, clients);
        assertThat(assumed(derived.toBuilder().layout(Layout.SINGLE).build()))
                .doesNotContain(consulServers, nomadServers, clients);
        assertThat(assumed(derived.toBuilder().nomadClients(5).build()))
                .contains(consulServers, nomadServers)
                .doesNotContain(clients);
        assertThat(assumed(derived.toBuilder().consulServers(5).build()))
                .contains(nomadServers, clients)
                .doesNotContain(consulServers);
    }

    private static String assumed(Topology topology) {
        return LikeSummary.brief(topology).stream()
                .filter(line -> line.startsWith("assumed"))
                .collect(Collectors.joining());
    }

    @Test
    void anUnknownSettingOfABuiltInDriverIsNamed() {
        assertThat(LikeSummary.brief(with("", "plugin \"docker\" { config { of_next_year = 1 } }")))
                .anyMatch(line -> line.contains("plugin.docker.config.of_next_year"));
    }

    @Test
    void keepsNoValueThatIsReplacedOrUnknown() {
        Function<Agent, String> everyKey = agent -> SettingTable.rows().stream()
                .filter(row -> row.agent() == agent
                        && row.treatment() == SettingTable.Treatment.REPLACED
                        && !row.key().equals("plugin.*"))
                .map(row -> ConfigurationWriter.write(
                        List.of(AgentSetting.of(row.key().replace("*", "x"), AgentSetting.Form.TEXT, "OF-THE-SITE"))))
                .collect(Collectors.joining("", "", "of_next_year = \"OF-THE-SITE\""));
        Topology topology = with(everyKey.apply(Agent.CONSUL), everyKey.apply(Agent.NOMAD));

        assertThat(LikeSummary.listing(topology)).hasSizeGreaterThan(250);
        assertThat(topology.toString()).doesNotContainIgnoringCase("OF-THE-SITE");
    }

    @ParameterizedTest
    @CsvSource({
        "rack, r1, true",
        "size, t3.large, true",
        "version, 1.2.3, true",
        "db_password, hunter2, false",
        "db, db.corp.example, false",
        "db, 192.0.2.7, false",
        "db, pg:5432, false",
        "id, 0f8fad5b-d9cb-469f-a165-70867728950e, false",
        "copy, of-the-gossip, false"
    })
    void keepsMetadataUnlessItMayBeASecretOrAnAddress(String key, String value, boolean isKept) {
        String entry = "meta { %s = \"%s\" }".formatted(key, value);
        Topology topology = with("encrypt = \"of-the-gossip\" node_" + entry, "client { " + entry + " }");

        assertThat(topology.nomadClients().get(0).client().meta()).containsKey(key);
        assertThat(topology.toString().contains(value)).isEqualTo(isKept);
    }
}
