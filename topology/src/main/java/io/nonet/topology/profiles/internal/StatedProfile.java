package io.nonet.topology.profiles.internal;

import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import io.nonet.topology.profiles.internal.AgentProfiles.Profile;
import io.nonet.topology.settings.internal.AgentSetting;
import io.nonet.topology.settings.internal.AgentSettings;
import io.nonet.topology.settings.internal.ConfigurationReader;
import io.nonet.topology.settings.internal.ConfigurationWriter;
import io.nonet.topology.settings.internal.SettingTable;
import io.nonet.topology.settings.internal.SettingTable.Treatment;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The agent settings of some nodes, written out in a topology file. They take the place of the user's configuration folder ({@code --like})
 * from which they were once copied.
 *
 * @param settings in HCL
 */
public record StatedProfile(Agent agent, List<String> nodes, String settings) {
    /** @throws TopologyException for a setting that no folder can lead to, such as an address */
    public StatedProfile {
        nodes = List.copyOf(nodes);
        for (AgentSetting setting : new AgentSettings(ConfigurationReader.read("settings", settings))
                .values()
                .toList()) {
            boolean isHonoured = SettingTable.find(agent, setting)
                    .filter(row -> row.treatment() == Treatment.HONOURED)
                    .isPresent();
            boolean asksForNonetsServers = setting.key().matches("client\\.servers|\\w+\\.server_join\\.retry_join")
                    && setting.values().isEmpty();
            if (!isHonoured && !asksForNonetsServers && !setting.key().equals("connect.enabled")) {
                throw new TopologyException("like", "only settings that --like honours", setting.key());
            }
        }
    }

    /** Returns the profiles of all agents, or none if the topology does not copy a user's cluster. */
    public static List<StatedProfile> of(Topology topology) {
        List<StatedProfile> stated = new ArrayList<>();
        AgentProfiles.of(topology).ifPresent(like -> {
            for (Agent agent : topology.agents()) {
                Map<String, List<String>> bySettings = new LinkedHashMap<>();
                for (NodeSpec node : topology.nodes(agent)) {
                    String settings = FilteredFile.write(like.files(agent, node).stream()
                            .filter(file -> !file.settings().isEmpty())
                            .toList());
                    bySettings
                            .computeIfAbsent(settings, any -> new ArrayList<>())
                            .add(node.name());
                }
                bySettings.forEach((settings, nodes) -> stated.add(new StatedProfile(agent, nodes, settings)));
            }
        });
        return stated;
    }

    /** The topology whose agents have this behaviour, which the named file states. */
    public static Topology apply(String file, List<StatedProfile> stated, Topology topology) {
        List<Profile> profiles = new ArrayList<>();
        List<AgentProfiles.Note> notes = new ArrayList<>();
        for (StatedProfile profile : stated) {
            Profile found = new Profile(
                    profile.agent, profile.nodes.stream().map(topology::node).toList(), profile.settings);
            profiles.add(found);
            new AgentSettings(ConfigurationReader.read(file, profile.settings))
                    .values()
                    .forEach(setting -> notes.add(new AgentProfiles.Note(
                            AgentProfiles.Outcome.HONOURED, file, setting.key(), ConfigurationWriter.value(setting))));
        }
        return with(new AgentProfiles(file, profiles, notes), topology, topology.nodes());
    }

    /** Returns a copy of this topology with these agents and nodes. */
    public static Topology with(AgentProfiles like, Topology topology, List<NodeSpec> nodes) {
        int raftMultiplier = topology.agents().stream()
                .flatMapToInt(agent ->
                        topology.nodes(agent.servers()).stream().mapToInt(server -> like.raftMultiplier(agent, server)))
                .max()
                .orElseThrow();
        return topology.withLike(like, raftMultiplier);
    }
}
