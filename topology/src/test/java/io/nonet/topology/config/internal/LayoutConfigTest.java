package io.nonet.topology.config.internal;

import static io.nonet.topology.config.internal.TestingNodes.files;
import static io.nonet.topology.config.internal.TestingNodes.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.topology.Agent;
import io.nonet.topology.Layout;
import io.nonet.topology.NodeGroup;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.Components;
import io.nonet.topology.internal.LinkTable;
import io.nonet.topology.internal.NodeFiles;
import io.nonet.topology.internal.TokenNames;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The files of nodes with several roles, settings for tasks, or ACLs. */
class LayoutConfigTest {
    private static final Topology WITH_ACL = Topology.builder().acl(true).build();

    @Test
    void aNodeWithAllRolesHasOneAgentOfEachKindAndEachLinkOnce() {
        Topology three = Topology.of(Layout.THREE);
        JsonNode nomad = json(files(three, "node-1").nomad("key"));

        assertThat(List.of(
                        nomad.at("/server/enabled"),
                        nomad.at("/client/enabled"),
                        json(files(three, "node-1").consul("key")).path("server")))
                .allMatch(JsonNode::asBoolean);
        assertThat(LinkTable.of(three).at(three.node("node-1")))
                .extracting(listened -> listened.link().name())
                .doesNotHaveDuplicates()
                .hasSize(2 * 5 + 2);
    }

    @Test
    void aClientThatIsAServerRegistersAtItself() {
        JsonNode nomad = json(files(Topology.of(Layout.THREE), "node-1").nomad("key"));

        assertThat(nomad.at("/client/servers"))
                .extracting(JsonNode::asText)
                .containsExactly(nomad.at("/advertise/rpc").asText() + ":4647");
    }

    @Test
    void withoutConsulThereIsNothingOfIt() {
        Topology alone = Topology.builder().consul(false).acl(true).build();

        assertThat(files(alone, "nomad-client-0").all("")).doesNotContainKey(NodeFiles.CONSUL);
        assertThat(LinkTable.of(alone).all())
                .noneMatch(listened -> listened.link().port().name().startsWith("CONSUL"));
        assertThat(Components.tokenNames(alone)).containsExactly(TokenNames.operator(Agent.NOMAD));
        assertThat(alone.versionsByAgent()).containsOnlyKeys("nomad");
    }

    @Test
    void aNodeGetsOnlyItsOwnTokensInFilesThatOnlyRootReads() {
        assertThat(tokensOn("nomad-client-1"))
                .containsExactlyInAnyOrder("consul-on-nomad-client-1", "nomad-on-nomad-client-1", "dns");
        assertThat(tokensOn("nomad-server-0"))
                .containsExactlyInAnyOrder("consul-on-nomad-server-0", "nomad-on-nomad-server-0", "operator-nomad");
        assertThat(tokensOn("consul-2")).containsExactlyInAnyOrder("consul-on-consul-2", "operator-consul");
    }

    private static Set<String> tokensOn(String node) {
        Set<String> found = new HashSet<>();
        files(WITH_ACL, node)
                .all("")
                .forEach((path, text) -> Pattern.compile("secret-of-([\\w-]+)")
                        .matcher(text.content())
                        .results()
                        .forEach(token -> {
                            assertThat(text.mode()).as(path).isEqualTo(0600);
                            found.add(token.group(1));
                        }));
        return found;
    }

    @ParameterizedTest
    @CsvSource({"1.9.7, false, false", "1.10.0, true, false", "2.0.3, true, false", "2.0.4, false, true"})
    void templatesCanReadKeysWithAclsOnEachVersion(String version, boolean withoutToken, boolean onRequest) {
        Topology topology = WITH_ACL.withVersion(Agent.NOMAD, version);

        assertThat(Components.consulTokens(topology).get("dns").contains("key_prefix"))
                .isEqualTo(withoutToken);
        assertThat(json(files(topology, "nomad-client-0").nomad(""))
                        .at("/client/template/use_client_consul_token")
                        .asBoolean())
                .isEqualTo(onRequest);
    }

    @ParameterizedTest
    @CsvSource({"1.6.1, true", "1.6.3, false"})
    void aHostNetworkLeavesOrdinaryPorts(String version, boolean needsDefault) {
        Topology topology = with(NodeGroup.named("a").hostNetwork("public")).withVersion(Agent.NOMAD, version);

        assertThat(json(files(topology, "a-0").nomad(""))
                        .at("/client/host_network")
                        .has("default"))
                .isEqualTo(needsDefault);
    }

    @Test
    void onlyAGroupThatAsksGetsMoreRights() {
        Topology topology = with(NodeGroup.named("a").capability("sys_nice"));

        assertThat(Components.capabilities(topology, topology.node("a-0")))
                .containsExactly("NET_ADMIN", "SYS_PTRACE", "SYS_ADMIN", "SYS_NICE");
        assertThat(Components.capabilities(topology, topology.node("node-0")))
                .containsExactly("NET_ADMIN", "SYS_PTRACE", "SYS_ADMIN");
        assertThat(files(topology, "node-0").nomad("")).doesNotContain("allow_caps");
        assertThat(json(files(topology, "a-0").nomad(""))
                        .at("/plugin/docker/config/allow_privileged")
                        .asBoolean(true))
                .isFalse();
    }

    @Test
    void upgradingNodesWithSeveralRolesKeepsEachOnesVersion() {
        Topology topology = with(NodeGroup.named("a").count(2));
        List<NodeSpec> upgraded = new ArrayList<>();
        for (NodeSpec next : List.of(topology.node("node-0"), topology.node("a-1"), topology.node("a-0"))) {
            topology = topology.withUpgraded(next, Agent.NOMAD, "1.6.9");
            upgraded.add(next);
            for (NodeSpec node : topology.nodes()) {
                assertThat(topology.versions(node).nomad()).isEqualTo(upgraded.contains(node) ? "1.6.9" : "1.6.3");
            }
        }
        assertThat(topology.nodeVersions()).isEmpty();
    }

    private static Topology with(NodeGroup clients) {
        return Topology.builder()
                .layout(Layout.SINGLE)
                .group(clients.runs(Role.NOMAD_CLIENT))
                .build();
    }
}
