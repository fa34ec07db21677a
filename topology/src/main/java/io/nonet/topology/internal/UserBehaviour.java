package io.nonet.topology.internal;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.nonet.topology.Agent;
import io.nonet.topology.profiles.internal.AgentProfiles;
import io.nonet.topology.profiles.internal.FilteredFile;
import io.nonet.topology.settings.internal.AgentSetting;
import io.nonet.topology.settings.internal.AgentSettings;
import io.nonet.topology.settings.internal.ConfigurationReader;
import io.nonet.topology.settings.internal.ConfigurationWriter;
import io.nonet.topology.settings.internal.SettingTable;
import io.nonet.topology.settings.internal.SettingWords;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Writes the settings that were copied from the user's agent configuration ({@code --like}) into a node's files, and restores HashiCorp's
 * defaults where Nonet would use its own.
 */
public final class UserBehaviour {
    private static final String RESERVED_PORTS = "client.reserved.reserved_ports";

    /** Honoured keys that follow from the topology. */
    private static final List<String> NEEDED = List.of("acl.default_policy", RESERVED_PORTS);

    private UserBehaviour() {}

    /**
     * Changes the files that the components have written.
     *
     * @param getsText whether the agent gets the user's own text, and so needs no copy of its honoured settings
     */
    static void apply(AgentProfiles profiles, NodeFiles files, Agent agent, boolean getsText) {
        String path = agent == Agent.CONSUL ? NodeFiles.CONSUL : NodeFiles.NOMAD;
        ObjectNode config = files.configuration(path);
        AgentSettings ours = new AgentSettings(ConfigurationReader.read(path, config.toString()));
        AgentSettings own = profiles.settings(agent, files.node);
        for (AgentSetting setting : ours.values().toList()) {
            boolean isNeeded =
                    NEEDED.contains(setting.key()) || (setting.isWithin("consul") && !files.topology.hasConsul());
            if (!isNeeded
                    && SettingTable.find(agent, setting)
                            .filter(row -> row.treatment() == SettingTable.Treatment.HONOURED)
                            .isPresent()) {
                remove(config, setting.path());
            }
        }
        Predicate<AgentSetting> staysAway = setting -> staysAway(files, agent, setting);
        List<AgentSetting> last = new ArrayList<>();
        int number = 0;
        for (FilteredFile file : profiles.files(agent, files.node)) {
            List<AgentSetting> settings = file.without(staysAway).settings();
            if (file.name().equals(FilteredFile.NONETS)) {
                settings.stream()
                        .filter(setting -> !getsText || !setting.key().matches("acl\\..*|(alt_)?domain"))
                        .forEach(last::add);
            } else if (!getsText) {
                files.file(
                        NodeFiles.behaviour(agent, ++number, file.name()),
                        "# From " + file.name() + "\n" + ConfigurationWriter.write(settings),
                        NodeFiles.SECRET);
            }
        }
        if (agent == Agent.NOMAD) {
            joinAsTheUser(files, config, own);
            // A later file replaces these as a whole, so the last one has the user's and ours.
            config.remove("plugin");
            own.values()
                    .filter(setting -> setting.isWithin("plugin"))
                    .filter(staysAway.negate())
                    .forEach(last::add);
            ours.values().filter(setting -> isNeededByPlugin(setting, own)).forEach(last::add);
            own.text(RESERVED_PORTS)
                    .filter(ports -> !ports.isBlank())
                    .ifPresent(ports -> last.add(AgentSetting.of(
                            RESERVED_PORTS,
                            AgentSetting.Form.TEXT,
                            ports + "," + ours.text(RESERVED_PORTS).orElseThrow())));
            // Nomad would take the same name in another file for a second network.
            own.values()
                    .filter(setting -> setting.isWithin("client.host_network"))
                    .forEach(setting -> {
                        if (config.path("client")
                                        .path("host_network")
                                        .path(setting.path().get(2))
                                instanceof ObjectNode network) {
                            network.put("reserved_ports", setting.text());
                        }
                    });
        } else {
            if (!files.topology.connect()) {
                config.remove("connect");
            }
            if (!getsText
                    && !own.has("alt_domain")
                    && own.text("domain")
                            .filter(domain -> !domain.matches("(?i)consul\\.?"))
                            .isPresent()) {
                // Nonet's own jobs and checks ask for such names.
                last.add(AgentSetting.of("alt_domain", AgentSetting.Form.TEXT, "consul"));
            }
        }
        if (!last.isEmpty()) {
            files.file(NodeFiles.behaviour(agent), ConfigurationWriter.write(last), NodeFiles.SECRET);
        }
    }

    /** Whether a setting of the user's does not reach a node, even if it is honoured. */
    public static boolean staysAway(NodeFiles files, Agent agent, AgentSetting setting) {
        String version = files.topology.versions(files.node).of(agent);
        return SettingWords.isTooQuiet(setting)
                || SettingTable.find(agent, setting)
                        .filter(row -> row.versions().contains(version)
                                && row.isBlock() == (setting.form() == AgentSetting.Form.BLOCK))
                        .isEmpty()
                || setting.key().matches("client\\.(servers|host_network\\..*)|.*\\.retry_join")
                || (setting.isWithin("connect.enabled") && files.topology.connect());
    }

    private static boolean isNeededByPlugin(AgentSetting ours, AgentSettings own) {
        return switch (ours.key()) {
            case "plugin.docker.config.gc.image", "plugin.raw_exec.config.enabled" -> true;
            case "plugin.docker.config.allow_privileged" -> ours.isOn();
            case "plugin.docker.config.allow_caps", "plugin.exec.config.allow_caps" ->
                !own.has("plugin.docker.config.allow_caps", "plugin.exec.config.allow_caps");
            default -> false;
        };
    }

    /** Nomad keeps the addresses of the servers only if the user's has some, or if it could not find them otherwise. */
    private static void joinAsTheUser(NodeFiles files, ObjectNode config, AgentSettings own) {
        boolean hasConsul = files.topology.hasConsul();
        if (hasConsul && own.isOn("consul.server_auto_join", true) && !own.has("server.server_join.retry_join")) {
            remove(config, List.of("server", "server_join"));
        }
        boolean retries = own.has("client.server_join.retry_join");
        if (retries) {
            config.withObject("/client/server_join").set("retry_join", config.at("/client/servers"));
        }
        if (!own.has("client.servers") && (retries || (hasConsul && own.isOn("consul.client_auto_join", true)))) {
            remove(config, List.of("client", "servers"));
        }
    }

    /** Removes a key, and the blocks that are empty then. */
    private static void remove(ObjectNode block, List<String> path) {
        if (path.size() == 1) {
            block.remove(path.get(0));
        } else if (block.get(path.get(0)) instanceof ObjectNode inner) {
            remove(inner, path.subList(1, path.size()));
            if (inner.isEmpty()) {
                block.remove(path.get(0));
            }
        }
    }
}
