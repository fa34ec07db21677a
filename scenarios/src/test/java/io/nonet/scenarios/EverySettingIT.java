package io.nonet.scenarios;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.nonet.agentfiles.internal.AgentFilesReader;
import io.nonet.client.internal.GoDuration;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.junit.NonetExtension;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Versions;
import io.nonet.topology.internal.EffectiveSettings;
import io.nonet.topology.internal.ReportedSettings;
import io.nonet.topology.settings.internal.AgentSettings;
import io.nonet.topology.settings.internal.ConfigurationReader;
import io.nonet.topology.settings.internal.SettingTable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Agents that get every honoured setting report it, so the comparison after a launch neither misses a setting nor raises a false alarm. */
class EverySettingIT {
    /** Where any value of the type will not do. */
    private static final Map<String, String> VALUES = Map.ofEntries(
            Map.entry("(acl.)?default_policy", "\"allow\""),
            Map.entry("acl.down_policy", "\"deny\""),
            Map.entry("domain", "\"shop.test\""),
            Map.entry("alt_domain", "\"other.test\""),
            Map.entry("log_level", "\"debug\""),
            Map.entry(".*recursor_strategy", "\"random\""),
            Map.entry(".*raft_multiplier|.*min_quorum", "1"),
            Map.entry(".*conns_per_client|.*event_buffer_size|.*search.*", "700"),
            Map.entry("reconnect_timeout", "\"9h\""),
            Map.entry("gossip_.*", ""),
            Map.entry(".*prefix_filter", "[\"+a\"]"),
            Map.entry(".*(_size|max_size|size_limit)(?<!output_max_size|value_size|buffer_size)", "\"7MB\""),
            Map.entry(".*(client_min|min_dynamic)_port", "21000"),
            Map.entry(".*(client_max|max_dynamic)_port", "22000"),
            Map.entry(".*reserved_ports", "\"22\""),
            Map.entry(".*job_default_priority", "60"),
            Map.entry(".*job_max_priority", "170"),
            Map.entry(".*reserved.(cpu|memory|disk)|.*usage_threshold", "97"),
            Map.entry(".*scheduler_algorithm", "\"spread\""),
            Map.entry(".*enabled_schedulers", "[\"service\", \"batch\", \"system\"]"),
            Map.entry(".*allow_caps", "[\"chown\"]"),
            Map.entry(".*_mode", "\"private\""),
            Map.entry(".*(options|chroot_env|reserved.cores|host_network).*|acl_.*|advertise_.*|.*auto_join", ""));

    @RegisterExtension
    static final NonetExtension NONET = NonetExtension.builder()
            .topology(AgentFilesReader.ofTexts(
                            "all",
                            withConsuls(Map.of(
                                    "node/consul.d/a.hcl",
                                            "server = true\nbootstrap_expect = 1\ngossip_lan { probe_interval = \"2s\" }",
                                    "node/nomad.d/a.hcl", """
                                    server { enabled = true bootstrap_expect = 1 }
                                    client {
                                      enabled = true
                                      node_class = "big"
                                      cpu_total_compute = 3000
                                      memory_total_mb = 3000
                                      meta { Rack_1 = "r1" }
                                      options { "user.denylist" = "root" }
                                      host_volume "data" { path = "/d" read_only = true }
                                      host_network "lan" { cidr = "192.0.2.0/24" reserved_ports = "22" }
                                    }
                                    """,
                                    "node/nomad.d/b.hcl", all(Agent.NOMAD),
                                    "node/nomad.d/c.hcl",
                                            "leave_on_interrupt = false\nserver { search { limit_query = 5 } }")),
                            List.of())
                    .toBuilder()
                    .offline(true)
                    .build())
            .build();

    /** Consul refuses a file that has a block twice, so each of its settings gets its own. */
    private static Map<String, String> withConsuls(Map<String, String> others) {
        Map<String, String> files = new HashMap<>(others);
        all(Agent.CONSUL).lines().forEach(line -> files.put("node/consul.d/b" + files.size() + ".hcl", line));
        return files;
    }

    private static String all(Agent agent) {
        try (InputStream table = SettingTable.class.getResourceAsStream("agent-settings.tsv")) {
            return new String(table.readAllBytes(), UTF_8)
                    .lines()
                    .map(line -> line.split("\t", -1))
                    .filter(row -> row[0].equals(agent.label())
                            && row[2].startsWith("honoured")
                            && !row[3].equals("block")
                            && !valueOf(row[1], row[3]).isEmpty())
                    .map(row -> written(row[1].replace("*", "x"), valueOf(row[1], row[3])))
                    .filter(line -> isKnownToTheDefaultVersion(agent, line))
                    .collect(Collectors.joining("\n"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The agents would not get another setting, and with such a gap no test passes. */
    private static boolean isKnownToTheDefaultVersion(Agent agent, String line) {
        return AgentSettings.innermost(ConfigurationReader.read("", line)).stream()
                .flatMap(setting -> SettingTable.find(agent, setting).stream())
                .allMatch(row -> row.versions().contains(Versions.DEFAULT.of(agent)));
    }

    private static String written(String key, String value) {
        String[] parts = key.split("\\.", 2);
        return parts[0] + (parts.length == 1 ? " = " + value : " { " + written(parts[1], value) + " }");
    }

    private static String valueOf(String key, String type) {
        String usual = Map.of("bool", "true", "number", "700000", "duration", "\"77s\"", "words", "[\"a\"]")
                .getOrDefault(type, "\"a\"");
        return VALUES.entrySet().stream()
                .filter(special -> key.matches(special.getKey())
                        && (!type.equals("bool") || special.getValue().isEmpty()))
                .map(Map.Entry::getValue)
                .sorted()
                .findFirst()
                .orElse(usual);
    }

    @ParameterizedTest
    @EnumSource
    void eachSettingIsReportedAndAnotherValueIsFound(Agent agent, RunningCluster cluster) throws IOException {
        NodeSpec node = cluster.topology().nodes().get(0);
        String command =
                "curl -s --cacert /etc/nonet/tls/ca.pem --cert /etc/nonet/tls/node.pem --key /etc/nonet/tls/node-key.pem https://127.0.0.1:%d/v1/agent/self";
        JsonNode report = new JsonMapper()
                .readTree(cluster.machines()
                        .of(node)
                        .exec(
                                Duration.ofSeconds(30),
                                List.of("sh", "-c", command.formatted(agent == Agent.CONSUL ? 8501 : 4646)))
                        .stdout())
                .path(agent == Agent.CONSUL ? "DebugConfig" : "config");
        ReportedSettings same = new ReportedSettings(
                agent, EffectiveSettings.of(cluster.topology(), node, agent), report, GoDuration::parse);
        AgentSettings other = new AgentSettings(ConfigurationReader.read(
                "", "datacenter = \"x\"\nautopilot { max_trailing_logs = 1 server_stabilization_time = \"1s\" }"));

        assertThat(same.differences()).isEmpty();
        assertThat(same.unreported()).allMatch(key -> key.matches("telemetry.prefix_filter|client.template.wait.*"));
        assertThat(new ReportedSettings(agent, other, report, GoDuration::parse).differences())
                .hasSize(3);
    }
}
