package io.nonet.topology.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.nonet.support.internal.MessageText;
import io.nonet.topology.Agent;
import io.nonet.topology.settings.internal.AgentSetting;
import io.nonet.topology.settings.internal.AgentSetting.Form;
import io.nonet.topology.settings.internal.AgentSettings;
import io.nonet.topology.settings.internal.ConfigurationWriter;
import io.nonet.topology.settings.internal.Merge;
import io.nonet.topology.settings.internal.SettingTable;
import io.nonet.topology.settings.internal.SettingTable.Row;
import io.nonet.topology.settings.internal.SettingTable.Treatment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Compares the settings that Nonet expects an agent to have with those that the running agent reports. */
public final class ReportedSettings {
    /** Patterns of keys, each before its name in the report. Dots, underscores and case do not count there. */
    private static final List<String> OF_CONSUL = List.of(
            "acl.enabled", "ACLsEnabled",
            "acl.(\\w+_policy|\\w+_ttl)(?<!list_policy)", "ACLResolverSettings.ACL$1",
            "acl_ttl", "ACLResolverSettings.ACLTokenTTL",
            "acl.enable_token_persistence", "ACLTokens.EnablePersistence",
            "(alt_)?domain", "DNS$0",
            "connect.enable_serverless_plugin", "ConnectServerlessPluginEnabled",
            "dns_config.enable_additional_node_meta_txt", "DNSNodeMetaTXT",
            "dns_config.(.*)", "DNS$1",
            "enable_script_checks", "EnableRemoteScriptChecks",
            "http_config.(.*)", "HTTP$1",
            "leave_on_terminate", "LeaveOnTerm",
            "limits.rpc_rate", "RPCRateLimit",
            "(limits|performance)\\.(.*)", "$2",
            "log_level", "Logging.LogLevel",
            "raft_boltdb.(.*)", "RaftBoltDBConfig.$1",
            "reconnect_timeout", "ReconnectTimeoutLAN",
            "retry_interval", "RetryJoinIntervalLAN",
            "retry_max", "RetryJoinMaxAttemptsLAN",
            "rpc\\.(.*)", "RPCConfig.$1",
            "server", "ServerMode",
            "skip_leave_on_interrupt", "SkipLeaveOnInt",
            "telemetry.prometheus_retention_time", "Telemetry.PrometheusOpts.Expiration",
            "ui", "UIConfig.Enabled",
            "xds.update_max_per_second", "XDSUpdateRateLimit");

    private static final List<String> OF_NOMAD = List.of(
            "name", "NodeName",
            "leave_on_(int|term).*", "LeaveOn$1",
            "client.cpu_total_compute", "Client.CpuCompute",
            "client.memory_total_mb", "Client.MemoryMB",
            "client.reserved.(disk|memory)", "$0MB",
            "client.drain_on_shutdown(.*)", "Client.Drain$1",
            "client.host_(volume|network)(.*)", "Client.Host$1s$2",
            "client.template.block_query_wait", "Client.TemplateConfig.BlockQueryWaitTime",
            "client.template.disable_file_sandbox", "Client.TemplateConfig.DisableSandbox",
            "client.template(.*)", "Client.TemplateConfig$1",
            "(.*)retry_max", "$1RetryMaxAttempts",
            "server.deploy_query_rate_limit", "Server.DeploymentQueryRateLimit",
            "server.raft_boltdb(.*)", "Server.RaftBoltConfig$1",
            "plugin(\\..*)", "Plugins$1");

    /** Blocks whose keys the user chooses. */
    private static final String MAPS = "client\\.(meta|options|chroot_env)|node_meta|dns_config\\.service_ttl";

    private final Agent agent;
    private final Function<String, Duration> durations;
    private final Map<String, JsonNode> reported = new HashMap<>();
    private final List<String> differences = new ArrayList<>();
    private final List<String> unreported = new ArrayList<>();

    /**
     * @param report of {@code /v1/agent/self}: Consul's {@code DebugConfig}, or Nomad's {@code config}
     * @param durations parses Go's text
     */
    public ReportedSettings(
            Agent agent, AgentSettings expected, JsonNode report, Function<String, Duration> durations) {
        this.agent = agent;
        this.durations = durations;
        collect("", report);
        for (AgentSetting setting : AgentSettings.innermost(expected.all())) {
            boolean counts =
                    setting.form() == Form.BLOCK || expected.last(setting.key()).equals(Optional.of(setting));
            SettingTable.find(agent, setting)
                    .filter(row ->
                            counts && row.treatment() != Treatment.REPLACED && !isUpToTheAgent(setting, expected))
                    .ifPresent(row -> compare(setting, row));
        }
    }

    /** Each has the key, and both values. */
    public List<String> differences() {
        return List.copyOf(differences);
    }

    /** The keys of which the report says nothing. */
    public List<String> unreported() {
        return List.copyOf(unreported);
    }

    /** HCL makes a list of each block, and Nomad one of all plugins, volumes and networks. */
    private void collect(String name, JsonNode value) {
        reported.putIfAbsent(plain(name), value);
        value.properties().forEach(entry -> collect(name + entry.getKey(), entry.getValue()));
        for (int i = 0; value.isArray() && i < value.size(); i++) {
            collect(name + value.get(i).path("Name").asText(), value.get(i));
        }
    }

    private static String plain(String name) {
        return name.replaceAll("[._]", "").toLowerCase(Locale.ROOT);
    }

    /** Values that ask for a default, or that follow from another key. */
    private boolean isUpToTheAgent(AgentSetting setting, AgentSettings all) {
        if (agent == Agent.NOMAD) {
            return setting.form() != Form.BLOCK && Merge.isIgnored(setting);
        }
        return setting.text().matches("0[a-z]*|-.*")
                || (setting.key().equals("bootstrap_expect") && setting.text().equals("1"))
                || (setting.key().equals("ui") && all.has("ui_config.enabled"))
                || (setting.key().equals("enable_local_script_checks") && all.isOn("enable_script_checks", false));
    }

    private void compare(AgentSetting setting, Row row) {
        boolean isMultiplier = setting.key().equals("performance.raft_multiplier");
        JsonNode found = isMultiplier ? find("ConsulRaftElectionTimeout") : find(setting);
        if (found.isMissingNode() || found.asText().matches("hidden|<redacted>")) {
            // A block that is null hides its keys.
            boolean isGone = setting.path().size() > 2
                    && find(setting.at(setting.path().subList(0, 2))).isNull();
            (isGone ? differences : unreported).add(setting.key() + (isGone ? " is not set" : ""));
        } else if (!(isMultiplier ? isSame(setting.text() + "s", "duration", found) : matches(setting, row, found))) {
            differences.add(MessageText.printable(
                    setting.key() + " is " + found + ", and not " + ConfigurationWriter.value(setting)));
        }
    }

    private JsonNode find(AgentSetting setting) {
        AgentSetting block = setting.at(setting.path().subList(0, setting.path().size() - 1));
        if (block.key().matches(MAPS)) {
            return find(block).path(setting.path().get(block.path().size()));
        }
        List<String> names = agent == Agent.CONSUL ? OF_CONSUL : OF_NOMAD;
        for (int i = 0; i < names.size(); i += 2) {
            if (setting.key().matches(names.get(i))) {
                return find(setting.key().replaceFirst("^(?:" + names.get(i) + ")$", names.get(i + 1)));
            }
        }
        return find(setting.key());
    }

    private JsonNode find(String name) {
        return reported.getOrDefault(plain(name), MissingNode.getInstance());
    }

    private boolean matches(AgentSetting setting, Row row, JsonNode found) {
        if (setting.form() == Form.BLOCK) {
            return found.isContainerNode();
        }
        if (setting.form() == Form.LIST) {
            List<String> values = new ArrayList<>();
            found.forEach(value -> values.add(value.asText()));
            return values.equals(setting.values());
        }
        return isSame(setting.text(), row.detail(), found);
    }

    private boolean isSame(String expected, String type, JsonNode found) {
        if (type.equals("duration")) {
            return !found.isNull()
                    && durations
                            .apply(expected)
                            .equals(
                                    found.isTextual()
                                            ? durations.apply(found.asText())
                                            : Duration.ofNanos(found.asLong()));
        }
        if (found.isBoolean()) {
            return found.asBoolean() == expected.matches("(?i)true|t|1");
        }
        if (found.isNumber() && expected.matches("-?\\d++(\\.\\d++)?")) {
            return found.asDouble() == Double.parseDouble(expected);
        }
        return Stream.of(expected, expected + ".").anyMatch(found.asText()::equalsIgnoreCase);
    }
}
