package io.nonet.agentfiles.internal.derive;

import io.nonet.topology.Agent;
import io.nonet.topology.settings.internal.AgentSettings;
import io.nonet.topology.settings.internal.SettingTable;
import io.nonet.topology.settings.internal.SettingTable.Row;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Decides whether a configuration file belongs to Consul, to Nomad or to another program. It goes by the content first, and then by the name. */
final class FileOwner {

    /** Keys of the programs that share blocks with the agents: Vault, consul-template and its kin, and the autoscaler. */
    private static final String[] OF_NEIGHBOURS = {
        "template",
        "exec",
        "wait",
        "reload_signal",
        "kill_signal",
        "max_stale",
        "deduplicate",
        "prefix",
        "secret",
        "nomad",
        "storage",
        "listener",
        "task",
        "vault.renew_token",
        "vault.unwrap_token",
        "vault.retry",
        "vault.ssl",
        "vault.vault_agent_token_file",
        "consul.retry",
        "consul.ssl.enabled"
    };

    private static final Pattern NEIGHBOURS = Pattern.compile(
            "(?is).*(consul.?(template|replicate|esm|terraform)|envconsul|autoscaler|vault.?agent)[^/]*(/[^/]*)?");

    private FileOwner() {}

    /** Whether an agent would read it, or it is like what agents read. */
    static boolean isOfAnAgent(String path, AgentSettings settings) {
        if (byFolder(path).isPresent()
                || settings.has("server.enabled", "client.enabled", "bootstrap_expect", "retry_join")) {
            return true;
        }
        long known = Math.max(known(Agent.CONSUL, settings), known(Agent.NOMAD, settings));
        return known > 0
                && 2 * known >= settings.values().count()
                && !settings.has(OF_NEIGHBOURS)
                && !NEIGHBOURS.matcher(path).matches();
    }

    /** Whether its keys alone show that it is an agent's. Many programs have a {@code name}, {@code ports} or a {@code log_level}. */
    static boolean isDistinctive(AgentSettings settings) {
        return settings.has(
                        "data_dir",
                        "retry_join",
                        "bootstrap_expect",
                        "server.enabled",
                        "client.enabled",
                        "client.host_volume",
                        "plugin.docker",
                        "plugin.raw_exec",
                        "acl",
                        "performance",
                        "autopilot")
                || settings.text("server")
                        .filter(text -> text.matches("true|false"))
                        .isPresent();
    }

    /** Empty if nothing tells. */
    static Optional<Agent> of(String path, AgentSettings settings) {
        long consul = known(Agent.CONSUL, settings);
        long nomad = known(Agent.NOMAD, settings);
        return byFolder(path)
                .or(() -> consul == nomad ? byName(path) : Optional.of(consul > nomad ? Agent.CONSUL : Agent.NOMAD));
    }

    /** Consul's own key {@code consul} is for its tests, and no operator has it. */
    private static long known(Agent agent, AgentSettings settings) {
        return AgentSettings.innermost(settings.all()).stream()
                .flatMap(setting -> SettingTable.find(agent, setting).stream())
                .map(Row::key)
                .filter(key -> !key.equals("consul"))
                .count();
    }

    /** The agent that reads a file because it is in its folder, such as {@code nomad.d} or {@code nomad-client.d}. */
    static Optional<Agent> byFolder(String path) {
        return Stream.of(Agent.values())
                .filter(agent ->
                        path.matches("(?s)(.*/)?" + agent.label() + "(?![\\w-]*(template|autoscaler))[\\w-]*\\.d/.*"))
                .findFirst();
    }

    /** The agent that a path names last. */
    static Optional<Agent> byName(String path) {
        String lower = path.toLowerCase(Locale.ROOT);
        return Stream.of(Agent.values())
                .filter(agent -> lower.contains(agent.label()))
                .max(Comparator.comparingInt(agent -> lower.lastIndexOf(agent.label())));
    }
}
