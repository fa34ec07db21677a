package io.nonet.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.agentfiles.internal.AgentFilesReader;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.ExecResult;
import io.nonet.cluster.internal.KnownDifference;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.docker.internal.DockerProvisioner;
import io.nonet.docker.internal.LoneMachine;
import io.nonet.junit.ClusterRun;
import io.nonet.observe.Observation.Placed;
import io.nonet.observe.Observation.StockDifference;
import io.nonet.observe.Verdict;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.Versions;
import io.nonet.topology.config.internal.MachineFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares what a cluster's agents report of their configuration with what reference agents do. These are the same programs on a machine
 * without a network, and have only their roles and the user's behaviour.
 */
class StockAgentsIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** Patterns of reported fields, each with the key that sets them. All other fields have the name of their key. */
    private static final Map<String, String> KEYS = Map.ofEntries(
            Map.entry("node_id|acl_resolver_settings.node_name", "node_name"),
            Map.entry("acl_tokens.data_dir|plugin_dir|files", "data_dir"),
            Map.entry("(rpc_|serf_)?advertise_addr(_.an)?|tagged_addresses.*", "advertise_addr"),
            Map.entry("advertise_addrs.*", "advertise"),
            Map.entry("(rpc|serf)_bind_addr.*", "bind_addr"),
            Map.entry("(https?|grpctls)_(addrs|port)|serf_port_wan", "ports"),
            Map.entry("retry_join_lan", "retry_join"),
            Map.entry("retry_join_interval_lan", "retry_interval"),
            Map.entry("connect_enabled", "connect.enabled"),
            Map.entry("consul_raft_.*_timeout", "performance.raft_multiplier"),
            Map.entry("leave_on_term", "leave_on_terminate"),
            Map.entry("consul.addr", "consul.address"),
            Map.entry("consul.enable_ssl", "consul.ssl"),
            Map.entry("tls_config.*", "tls"));

    /** Nomad reports no value for these unless a file sets one. */
    private static final Map<String, String> UNREPORTED_DEFAULTS =
            Map.of("server.raft_multiplier", "1", "plugin.docker.config.allow_privileged", "false");

    /** The agents that are compared, each with the settings of its role, and those of a user. */
    private enum Kind {
        CONSUL_SERVER(Agent.CONSUL, "server = true\nbootstrap_expect = 1\n", """
                leave_on_terminate = true
                autopilot { last_contact_threshold = "400ms" }
                gossip_lan { probe_interval = "2s" }
                """),
        CONSUL_CLIENT(Agent.CONSUL, "server = false\n", """
                dns_config { only_passing = true }
                performance { rpc_hold_timeout = "9s" }
                """),
        NOMAD_SERVER(Agent.NOMAD, "server {\nenabled = true\nbootstrap_expect = 1\n}\n", """
                server {
                  heartbeat_grace = "25s"
                  raft_multiplier = 2
                }
                autopilot { cleanup_dead_servers = false }
                """),
        NOMAD_CLIENT(Agent.NOMAD, "client { enabled = true }\n", """
                leave_on_interrupt = true
                client {
                  max_kill_timeout = "45s"
                  drain_on_shutdown { deadline = "20s" }
                }
                plugin "docker" {
                  config { pull_activity_timeout = "3m" }
                }
                """);

        final Agent agent;
        final String role;
        final String behaviour;

        Kind(Agent agent, String role, String behaviour) {
            this.agent = agent;
            this.role = role;
            this.behaviour = behaviour;
        }

        NodeSpec node(Topology topology) {
            return switch (this) {
                case CONSUL_SERVER -> topology.consulServers().get(0);
                case NOMAD_SERVER -> topology.nomadServers().get(0);
                case CONSUL_CLIENT, NOMAD_CLIENT -> topology.nomadClients().get(0);
            };
        }
    }

    /** A field that two agents report differently. */
    private record Mismatch(Kind kind, String key, String values) {
        boolean isOf(KnownDifference row) {
            return row.keys(kind.agent).stream().anyMatch(listed -> (key + ".").startsWith(listed + "."));
        }
    }

    @TempDir
    private Path folder;

    @Test
    void theDefaultClusterDiffersFromStockAgentsOnlyAsItsRunSays() throws IOException {
        assertThat(compare(Topology.builder().consulServers(1).nomadServers(1)))
                .contains(
                        KnownDifference.CONSUL_MULTIPLIER,
                        KnownDifference.CONSUL_LEAVING,
                        KnownDifference.CONSUL_JOINING,
                        KnownDifference.CONSUL_UI,
                        KnownDifference.NOMAD_DISCOVERY,
                        KnownDifference.RAW_EXEC,
                        KnownDifference.BIND_MOUNTS);
    }

    @Test
    void aClusterLikeTheUsersDiffersFromTheirAgentsOnlyAsItsRunSays() throws IOException {
        Map<String, String> files = new TreeMap<>();
        for (Kind kind : Kind.values()) {
            String name = kind.name().toLowerCase(Locale.ROOT).replace('_', '-') + ".hcl";
            files.put(name, "data_dir = \"/srv/agent\"\nbind_addr = \"192.0.2.7\"\n" + kind.role + kind.behaviour);
        }
        assertThat(compare(AgentFilesReader.ofTexts("agents", files, List.of()).toBuilder()))
                .contains(KnownDifference.ENCRYPTION, KnownDifference.IMAGE_GC)
                .noneMatch(row -> row.when == KnownDifference.When.BY_DEFAULT);
    }

    /** Those that a container has of its own, and that a task can notice. */
    private static void assertKernelSettingsOfDebian(Cluster cluster) {
        String script =
                "cd /proc/sys/net && cat ipv4/ip_unprivileged_port_start unix/max_dgram_qlen && grep ' /dev/shm ' /proc/mounts";
        String seen = cluster.shell(cluster.topology().nomadClients().get(0)).run(script);
        assertThat(seen).startsWith("1024\n512\n").doesNotContain("noexec", "size=65536k");
    }

    /** Requires that the run lists each difference. Returns those that were seen. */
    private List<KnownDifference> compare(Topology.Builder builder) throws IOException {
        Topology topology = builder.nomadClients(1).offline(true).build();
        try (ClusterRun run = ClusterRun.begin(folder, topology, Optional.empty(), "stock", "stock agents", 0, "")) {
            RunningCluster cluster = RunningCluster.of(run.borrow());
            List<Mismatch> mismatches = new ArrayList<>();
            for (Kind kind : Kind.values()) {
                mismatches.addAll(mismatches(kind, cluster));
            }
            List<String> ids = run.timeline().snapshot().values(Placed.class).stream()
                    .flatMap(placed -> placed.differences().stream())
                    .map(StockDifference::id)
                    .toList();
            List<KnownDifference> listed = Stream.of(KnownDifference.values())
                    .filter(row -> ids.contains(row.id()))
                    .toList();
            assertThat(mismatches)
                    .filteredOn(mismatch -> listed.stream().noneMatch(mismatch::isOf))
                    .as("differences that the run does not list")
                    .isEmpty();
            assertKernelSettingsOfDebian(cluster);
            run.finish(Verdict.PASSED, "each difference is listed");
            return listed.stream()
                    .filter(row -> mismatches.stream().anyMatch(mismatch -> mismatch.isOf(row)))
                    .toList();
        }
    }

    private static List<Mismatch> mismatches(Kind kind, RunningCluster cluster) throws IOException {
        Topology topology = cluster.topology();
        Map<String, String> own = report(
                kind.agent,
                cluster.machines().of(kind.node(topology)),
                "--cacert $NOMAD_CACERT --cert $NOMAD_CLIENT_CERT --key $NOMAD_CLIENT_KEY "
                        + (kind.agent == Agent.CONSUL ? "$CONSUL_HTTP_ADDR" : "$NOMAD_ADDR"));
        Map<String, String> stock = reference(
                kind.agent, topology.versions(), kind.role + (topology.like().isPresent() ? kind.behaviour : ""));
        Set<String> fields = new TreeSet<>(own.keySet());
        fields.addAll(stock.keySet());
        return fields.stream()
                .filter(field -> !Objects.equals(own.get(field), stock.get(field)))
                .map(field -> new Mismatch(kind, key(kind.agent, field), own.get(field) + ", not " + stock.get(field)))
                .toList();
    }

    private static Map<String, String> reference(Agent agent, Versions versions, String settings) throws IOException {
        // An agent needs a folder and an address, and must not even try to call the vendor or a cloud.
        String site = "data_dir = \"/tmp/data\"\nbind_addr = \"127.0.0.1\"\ndisable_update_check = true\n";
        String ofNomad = """
                advertise { http = "127.0.0.1", rpc = "127.0.0.1", serf = "127.0.0.1" }
                client {
                  network_interface = "lo"
                  options { "fingerprint.denylist" = "env_aws,env_gce,env_azure,env_digitalocean" }
                }
                """;
        String command = agent == Agent.CONSUL
                ? "/opt/consul/" + versions.consul() + "/consul agent -config-dir /tmp/agent"
                : "/opt/nomad/" + versions.nomad() + "/nomad agent -config /tmp/agent";
        try (LoneMachine lone = DockerProvisioner.connect().loneMachine(versions)) {
            Machine machine = lone.machine();
            machine.write(List.of(
                    new MachineFile("/tmp/agent/site.hcl", site + (agent == Agent.NOMAD ? ofNomad : ""), 0600),
                    new MachineFile("/tmp/agent/user.hcl", settings, 0600)));
            machine.run(
                    LIMIT,
                    "cannot start the reference agent",
                    List.of("sh", "-c", "setsid -f env -i PATH=$PATH " + command + " </dev/null >/tmp/log 2>&1"));
            return report(agent, machine, "http://127.0.0.1:" + (agent == Agent.CONSUL ? 8500 : 4646));
        }
    }

    private static Map<String, String> report(Agent agent, Machine machine, String curlArguments) throws IOException {
        List<String> ask =
                List.of("sh", "-c", "curl -fsS " + curlArguments + "/v1/agent/self || { tail /tmp/log; exit 1; }");
        ExecResult answer = await(agent.title() + "'s report")
                .atMost(LIMIT)
                .until(() -> machine.exec(LIMIT, ask), ExecResult::succeeded);
        Map<String, String> fields = new TreeMap<>();
        flatten(
                "",
                new ObjectMapper().readTree(answer.stdout()).path(agent == Agent.CONSUL ? "DebugConfig" : "config"),
                fields);
        assertThat(fields).hasSizeGreaterThan(100);
        UNREPORTED_DEFAULTS.forEach(fields::putIfAbsent);
        return fields;
    }

    /** Names each value as a key, such as {@code server.heartbeat_grace}. */
    private static void flatten(String path, JsonNode json, Map<String, String> fields) {
        if (json.isObject()) {
            for (Map.Entry<String, JsonNode> field : json.properties()) {
                String name = field.getKey().replaceAll("(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])", "_");
                flatten(path + "." + name.toLowerCase(Locale.ROOT), field.getValue(), fields);
            }
        } else if (path.equals(".plugins")) {
            json.forEach(plugin ->
                    flatten(".plugin." + plugin.path("Name").asText() + ".config", plugin.path("Config"), fields));
        } else if (json.isArray()) {
            json.forEach(element -> flatten(path, element, fields));
        } else if (!json.isNull()) {
            fields.merge(path.substring(1), json.toString(), String::concat);
        }
    }

    private static String key(Agent agent, String field) {
        if (agent == Agent.NOMAD && field.equals("node_name")) {
            return "name";
        }
        return KEYS.entrySet().stream()
                .filter(entry -> field.matches(entry.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(field);
    }
}
