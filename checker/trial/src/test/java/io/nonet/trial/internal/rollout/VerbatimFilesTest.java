package io.nonet.trial.internal.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.nonet.agentfiles.internal.AgentFilesReader;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.NodeFiles;
import io.nonet.topology.settings.internal.AgentSetting;
import io.nonet.topology.settings.internal.AgentSettings;
import io.nonet.topology.settings.internal.ConfigurationReader;
import io.nonet.topology.settings.internal.ConfigurationWriter;
import io.nonet.topology.settings.internal.Merge;
import io.nonet.topology.settings.internal.SettingTable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the agents of a rehearsal get of the user's files. */
class VerbatimFilesTest {
    private static final Map<String, String> PLAIN = Map.of(
            "consul-server.hcl", "data_dir = \"/opt/consul\"\nserver = true\nbootstrap_expect = 1\n",
            "consul-client.hcl", "data_dir = \"/opt/consul\"\nretry_join = [\"consul.example\"]\n",
            "nomad-server.hcl", "data_dir = \"/opt/nomad\"\nserver {\n enabled = true\n bootstrap_expect = 1\n}\n",
            "nomad-client.hcl",
                    "data_dir = \"/opt/nomad\"\nclient {\n enabled = true\n servers = [\"a.example\"]\n}\n");

    private static final String DENY = "acl {\n enabled = true\n default_policy = \"deny\"\n}\n";

    /** With more text in each file whose name begins so. */
    private static Topology like(String... beginningsAndTexts) {
        Map<String, String> files = new HashMap<>(PLAIN);
        for (int i = 0; i < beginningsAndTexts.length; i += 2) {
            String beginning = beginningsAndTexts[i];
            String more = beginningsAndTexts[i + 1].replace('~', '\n').replace('\'', '"') + "\n";
            files.replaceAll((name, text) -> name.startsWith(beginning) ? text + more : text);
        }
        return AgentFilesReader.ofTexts("files", files, List.of());
    }

    private static VerbatimFiles next(Topology today, Topology next) {
        return new AgentChange(today, next).filesOn(today).get(1);
    }

    private static AgentSettings settings(VerbatimFiles files, Agent agent) {
        List<List<AgentSetting>> read = new ArrayList<>();
        files.textsOf(files.topology().nomadClients().get(0), agent)
                .forEach((name, text) -> read.add(ConfigurationReader.read(name, text)));
        return Merge.of(agent, read);
    }

    private static List<String> restarted(Topology today, Topology next) {
        List<VerbatimFiles> files = new AgentChange(today, next).filesOn(today);
        return today.agents().stream()
                .flatMap(agent -> today.nodes(agent).stream()
                        .filter(node -> !files.get(0)
                                .textsOf(node, agent)
                                .equals(files.get(1).textsOf(node, agent)))
                        .map(node -> node.name() + "/" + agent.label()))
                .toList();
    }

    @Test
    void agentsHaveNoMoreThanTheirFilesGiveThem() {
        VerbatimFiles files = next(like(), like("consul", DENY));

        assertThat(settings(files, Agent.CONSUL).has("tls", "encrypt", "acl.tokens", "ports.https"))
                .isFalse();
        assertThat(settings(files, Agent.CONSUL).text("acl.default_policy")).hasValue("deny");
        assertThat(settings(files, Agent.NOMAD).has("tls", "acl", "consul.token", "consul.ssl"))
                .isFalse();
        assertThat(files.hasAcls(Agent.CONSUL)).isTrue();
        assertThat(files.hasAcls(Agent.NOMAD)).isFalse();
        assertThat(files.consulTokens()).isEmpty();
        assertThat(files.missingTokens()).isPresent();
    }

    @Test
    void equalTokensStayEqualAndGetTheRightsOfAllTheirUses() {
        VerbatimFiles files = next(
                like(),
                like(
                        "consul",
                        DENY + "acl { tokens { agent = 'one', default = 'two' } }",
                        "nomad",
                        "consul { token = 'two' }"));
        String ofAgent = settings(files, Agent.CONSUL).text("acl.tokens.agent").orElseThrow();
        String shared = settings(files, Agent.CONSUL).text("acl.tokens.default").orElseThrow();

        assertThat(settings(files, Agent.NOMAD).text("consul.token")).hasValue(shared);
        assertThat(files.consulTokens()).containsOnlyKeys(ofAgent, shared);
        assertThat(files.consulTokens().get(shared)).contains("query_prefix", "key_prefix");
        assertThat(files.consulTokens().get(ofAgent))
                .contains("node \"consul-0\"")
                .doesNotContain("key_prefix");
        assertThat(files.missingTokens()).isEmpty();
    }

    @Test
    void theTextKeepsItsLinesAndItsLayout() {
        String text =
                "limits   =   {\n\n  rpc_rate = 7 }\nwatches = [{ type = \"nodes\" }]\nencrypt_verify_incoming = false";
        Topology files = like("consul-client", text);

        assertThat(next(files, files)
                        .textsOf(files.nomadClients().get(0), Agent.CONSUL)
                        .values())
                .anySatisfy(written -> assertThat(written.lines().skip(2).map(String::stripTrailing))
                        .containsExactly(
                                "limits   =   {", "", "  rpc_rate = 7 }", "", "encrypt_verify_incoming = false"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            consul        | ``                                 | encrypt = 'bmV3'                   | true  | 5
            consul        | encrypt = 'b2xk'                   | encrypt = 'bmV3'                   | true  | 5
            consul-client | ``                                 | node_name = 'web'                  | true  | 4
            consul-server | ``                                 | data_dir = '/srv'                  | true  | 1
            consul-server | ``                                 | data_dir = '/opt/consul/'          | true  | 1
            consul        | ``                                 | domain = 'lon'                     | true  | 5
            consul-server | ports { dns = 53 }                 | ``                                 | true  | 1
            consul-server | cert_file = '/a'                   | cert_file = '/b'                   | false | 0
            nomad-client  | ``                                 | tls { rpc = true }                 | true  | 3
            nomad-server  | ``                                 | acl { enabled = true }             | true  | 1
            nomad-client  | consul { address = 'a:8500' }      | consul { address = 'a:9500' }      | true  | 3
            nomad-client  | consul { address = 'a:8500' }      | consul { address = 'b:8500' }      | false | 0
            consul-server | service { port = 1 }~service { port = 3 } | service { port = 2 }~service { port = 3 } | false | 0
            nomad-client  | ``                                 | client { node_class = '$CLASS' }   | false | 3
            nomad-server  | bind_addr = '192.0.2.1'            | bind_addr = '192.0.2.2'            | false | 0
            """)
    void aDifferenceIsRehearsedOnlyIfAgentsGetIt(
            String file, String before, String after, boolean isRehearsed, int restarts) {
        Topology today = like(file, before);
        Topology next = like(file, after);

        assertThat(new AgentChange(today, next).differences())
                .isNotEmpty()
                .extracting(AgentDifference::isRehearsed)
                .containsOnly(isRehearsed);
        assertThat(restarted(today, next)).hasSize(restarts);
    }

    @Test
    void eachAgentGetsOnlyTheDifferencesOfItsOwnFiles() {
        Topology today = like();
        AgentChange change = new AgentChange(today, like("consul", "limits { kv_max_value_size = 9 }"));

        assertThat(change.differences(today, today.consulServers().get(0), Agent.CONSUL))
                .singleElement()
                .asString()
                .contains("consul-server.hcl");
        assertThat(change.differences(today, today.nomadClients().get(0), Agent.CONSUL))
                .singleElement()
                .asString()
                .contains("consul-client.hcl");
        assertThat(change.differences(today, today.nomadClients().get(0), Agent.NOMAD))
                .isEmpty();
    }

    @Test
    void whatIsNotRehearsedOfANetworkIsNamedByItsOwnKey() {
        Topology next =
                like("nomad-client", "client { host_network 'b' { cidr = '10.0.0.0/8', reserved_ports = '9' } }");

        assertThat(new AgentChange(like(), next).differences())
                .filteredOn(one -> !one.isRehearsed())
                .extracting(AgentDifference::words)
                .singleElement()
                .asString()
                .contains("client.host_network.b.cidr")
                .doesNotContain("10.0");
    }

    @ParameterizedTest
    @CsvSource({"true, true, false", "false, true, false", "true, false, false", "false, false, true"})
    void gossipIsInTheClearOnlyIfNeitherDirectionIsVerified(boolean incoming, boolean outgoing, boolean isClear) {
        Topology files = like(
                "consul",
                "encrypt = 'b2xk'~encrypt_verify_incoming = " + incoming + "~encrypt_verify_outgoing = " + outgoing);

        assertThat(next(files, files).gossipsInTheClear()).isEqualTo(isClear);
    }

    @Test
    void aDomainThatStaysRestartsNoConsul() {
        Topology today = like("consul", "domain = 'lon'");

        assertThat(restarted(
                        today, like("consul", "domain = 'lon'", "nomad-server", "server { heartbeat_grace = '20s' }")))
                .containsExactly("nomad-server-0/nomad");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            domain = 'a'                                     | domain = 'b'           | domain             | b
            alt_domain = 'a'                                 | ``                     | alt_domain         |
            acl { enabled = true, default_policy = 'deny' }  | acl { enabled = true } | acl.default_policy |
            """)
    void noFileOfNonetsUndoesAChange(String before, String after, String key, String value) {
        VerbatimFiles files = next(like("consul", before), like("consul", after));

        assertThat(settings(files, Agent.CONSUL).text(key)).isEqualTo(Optional.ofNullable(value));
    }

    @Test
    void aMovedFolderIsAnotherAndTodaysIsNonetsUsualOne() {
        List<VerbatimFiles> files = new AgentChange(like(), like("nomad", "data_dir = '/srv'")).filesOn(like());

        assertThat(settings(files.get(0), Agent.NOMAD).text("data_dir")).hasValue("/var/lib/nomad");
        assertThat(settings(files.get(1), Agent.NOMAD).text("data_dir")).hasValue("/var/lib/nomad-next");
    }

    @Test
    void aSystemWithAStockAgentKeepsNonetsTlsAndItsChangeIsAGap() {
        Map<String, String> today = new HashMap<>(PLAIN);
        today.remove("consul-client.hcl");
        Map<String, String> next = new HashMap<>(today);
        next.merge("consul-server.hcl", "encrypt = \"bmV3\"", String::concat);
        AgentChange change = new AgentChange(
                AgentFilesReader.ofTexts("a", today, List.of()), AgentFilesReader.ofTexts("b", next, List.of()));
        VerbatimFiles files = change.filesOn(change.from()).get(1);

        assertThat(change.differences())
                .extracting(AgentDifference::isRehearsed)
                .containsExactly(false);
        assertThat(settings(files, Agent.CONSUL).has("tls")).isTrue();
        assertThat(settings(files, Agent.NOMAD).isOn("consul.ssl", false)).isTrue();
    }

    /** Each row of the table that is the site's gets a value that no node may have, in a random choice and order. */
    @Test
    void noValueOfTheSiteReachesANode() {
        for (int seed = 0; seed < 20; seed++) {
            Random random = new Random(seed);
            Topology today = like("consul", ofSite(Agent.CONSUL, random), "nomad", ofSite(Agent.NOMAD, random));
            Topology next = like("consul", ofSite(Agent.CONSUL, random), "nomad", ofSite(Agent.NOMAD, random));
            AgentChange change = new AgentChange(today, next);

            assertThat(change.differences().toString()).as("seed " + seed).doesNotContain("private");
            for (VerbatimFiles files : change.filesOn(today)) {
                assertThat(files.areUsers(Agent.CONSUL) && files.areUsers(Agent.NOMAD))
                        .as("seed " + seed)
                        .isTrue();
                for (NodeSpec node : today.nodes()) {
                    assertThat(all(files, node)).as("seed " + seed).doesNotContain("private");
                }
            }
        }
    }

    private static String ofSite(Agent agent, Random random) {
        List<String> keys = new ArrayList<>(SettingTable.rows().stream()
                .filter(row -> row.agent() == agent && row.treatment() == SettingTable.Treatment.REPLACED)
                .filter(row -> row.versions().contains(agent == Agent.CONSUL ? "1.14.3" : "1.6.3"))
                .map(SettingTable.Row::key)
                .filter(key -> !key.matches(".*(\\*|auto_config|_identity|host_network).*")
                        && !VerbatimAgent.keepsItsValue(key))
                .toList());
        Collections.shuffle(keys, random);
        List<String> chosen = new ArrayList<>(keys.subList(0, 30));
        chosen.addAll(
                agent == Agent.CONSUL
                        ? List.of("acl.tokens.agent", "encrypt", "tls.defaults.key_file", "node_name")
                        : List.of("consul.token", "consul.address", "tls.ca_file"));
        return IntStream.range(0, chosen.size())
                .mapToObj(i -> "# private\n"
                        + ConfigurationWriter.write(List.of(AgentSetting.of(
                                chosen.get(i), AgentSetting.Form.TEXT, "private" + random.nextInt(3) + ".example:99"))))
                .collect(Collectors.joining());
    }

    private static String all(VerbatimFiles files, NodeSpec node) {
        return files.withPlaceholders(node).values().stream()
                .map(NodeFiles.Text::content)
                .collect(Collectors.joining());
    }
}
