package io.nonet.topology.settings.internal;

import io.nonet.topology.Agent;
import java.util.List;

/**
 * The configuration keys that an agent reads again when it is reloaded: by {@code reloadConfigInternal} in {@code agent/agent.go} of Consul
 * 1.14.3, and {@code handleReload} in {@code command/agent/command.go} of Nomad 1.6.3. Neither agent says what it has left out.
 */
final class ReloadedKeys {
    private static final List<String> CONSUL = List.of(
            "acl.tokens",
            "cache",
            "check",
            "checks",
            "config_entries",
            "discard_check_output",
            "dns_config",
            "limits.http_max_conns_per_client",
            "limits.rpc_client_timeout",
            "limits.rpc_max_burst",
            "limits.rpc_max_conns_per_client",
            "limits.rpc_rate",
            "log_level",
            "node_meta",
            "raft_snapshot_interval",
            "raft_snapshot_threshold",
            "raft_trailing_logs",
            "recursors",
            "service",
            "services",
            "telemetry.prefix_filter",
            "ui_config.dashboard_url_templates",
            "ui_config.metrics_provider",
            "ui_config.metrics_provider_options_json",
            "ui_config.metrics_proxy",
            "watches",
            "xds");

    private static final List<String> NOMAD = List.of(
            "log_level",
            "server.enabled_schedulers",
            "server.num_schedulers",
            "server.raft_snapshot_interval",
            "server.raft_snapshot_threshold",
            "server.raft_trailing_logs");

    private ReloadedKeys() {}

    /** The other keys of a configuration, each with no more than the block around it, in the order of the text. */
    static List<String> others(Agent agent, String file, String text) {
        return AgentSettings.innermost(ConfigurationReader.read(file, text)).stream()
                .map(AgentSetting::key)
                .filter(key -> (agent == Agent.CONSUL ? CONSUL : NOMAD)
                        .stream().noneMatch(reloaded -> (key + ".").startsWith(reloaded + ".")))
                .map(key -> key.replaceFirst("^([^.]*\\.[^.]*)\\..*", "$1"))
                .distinct()
                .toList();
    }
}
