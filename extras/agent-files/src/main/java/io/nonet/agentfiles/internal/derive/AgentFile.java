package io.nonet.agentfiles.internal.derive;

import io.nonet.topology.Agent;
import io.nonet.topology.profiles.internal.AgentText;
import io.nonet.topology.settings.internal.AgentSettings;
import java.util.Set;

/**
 * One of the user's Consul or Nomad configuration files, parsed into settings.
 *
 * @param path decides which agent gets it, and in which order
 * @param text from which it was read
 * @param open the keys whose values are unknown, and which it lacks for that reason
 */
record AgentFile(String path, Agent agent, AgentSettings settings, AgentText text, Set<String> open) {
    AgentFile at(String other) {
        return new AgentFile(other, agent, settings, text, open);
    }

    AgentText.Use use() {
        return text.use();
    }

    /** Whether an agent could start with it alone. */
    boolean isWhole() {
        return settings.has("data_dir", "retry_join");
    }

    boolean hasRole() {
        return makesServer() || makesClient();
    }

    static String folderOf(String path) {
        return path.substring(0, path.lastIndexOf('/') + 1);
    }

    /** Empty, or with a slash at the end. */
    String folder() {
        return folderOf(path);
    }

    boolean isNamedServer() {
        return hasWord("server|master") && !isNamedClient();
    }

    boolean isNamedClient() {
        return hasWord("client|worker");
    }

    /** As a whole word of its name, or after the agent's. */
    private boolean hasWord(String words) {
        return name().matches("(?is)(.*[^a-z])?(consul|nomad)?(" + words + ")s?([^a-z].*)?");
    }

    /** Whether it adds only to servers. The blocks of a role decide, and else its name does. */
    boolean isForServers() {
        return isNamedServer() ? !hasOnlyBlocksOfClients() : isNamedClient() && hasOnlyBlocksOfServers();
    }

    boolean isForClients() {
        return isNamedClient() ? !hasOnlyBlocksOfServers() : isNamedServer() && hasOnlyBlocksOfClients();
    }

    private boolean hasOnlyBlocksOfClients() {
        return agent == Agent.NOMAD && settings.has("client", "plugin") && !settings.has("server");
    }

    private boolean hasOnlyBlocksOfServers() {
        return agent == Agent.NOMAD && settings.has("server") && !settings.has("client", "plugin");
    }

    String name() {
        return path.substring(folder().length());
    }

    /** Without the key, the agent is started with the flag {@code -server}. */
    boolean makesServer() {
        return agent == Agent.CONSUL
                ? settings.isOn(
                        "server",
                        settings.text("bootstrap_expect")
                                        .filter(count -> !count.equals("0"))
                                        .isPresent()
                                && (isNamedServer() || settings.has("data_dir")))
                : settings.isOn(
                        "server.enabled", settings.has("data_dir") && settings.has("server") && isNamedServer());
    }

    /** Consul's agent is a client unless it is told otherwise, so the name of the file counts, too. */
    boolean makesClient() {
        return agent == Agent.CONSUL
                ? !settings.isOn("server", !isNamedClient() || !settings.has("data_dir", "retry_join", "datacenter"))
                : settings.isOn(
                        "client.enabled", settings.has("data_dir") && settings.has("client") && isNamedClient());
    }
}
