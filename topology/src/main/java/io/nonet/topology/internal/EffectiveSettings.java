package io.nonet.topology.internal;

import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.profiles.internal.AgentProfiles;
import io.nonet.topology.profiles.internal.FilteredFile;
import io.nonet.topology.settings.internal.AgentSetting;
import io.nonet.topology.settings.internal.AgentSettings;
import io.nonet.topology.settings.internal.ConfigurationReader;
import io.nonet.topology.settings.internal.Merge;
import io.nonet.topology.versions.internal.VersionFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Computes the settings with which an agent on a node is launched, by merging its configuration files as its version does. */
public final class EffectiveSettings {
    private EffectiveSettings() {}

    /** Returns the settings of all files of an agent, with placeholders for the addresses and secrets that Nonet adds. */
    public static AgentSettings of(Topology topology, NodeSpec node, Agent agent) {
        List<List<AgentSetting>> files = new ArrayList<>();
        files(topology, node, agent).forEach((name, text) -> files.add(ConfigurationReader.read(name, text)));
        topology.configurationOf(agent, node)
                .forEach(file -> files.add(ConfigurationReader.read(file.name(), file.text())));
        return merge(topology, node, agent, files);
    }

    /** Returns the texts of the files that Nonet writes for an agent, in the order of their names. */
    public static Map<String, String> files(Topology topology, NodeSpec node, Agent agent) {
        return NodeRendering.textsOf(topology, node, agent);
    }

    /** Returns only the settings that an agent has from the user's {@code --like} folder. */
    public static AgentSettings fromUser(Topology topology, NodeSpec node, Agent agent) {
        List<FilteredFile> files = AgentProfiles.of(topology).orElseThrow().files(agent, node);
        return merge(
                topology,
                node,
                agent,
                files.stream().map(FilteredFile::settings).toList());
    }

    private static AgentSettings merge(Topology topology, NodeSpec node, Agent agent, List<List<AgentSetting>> files) {
        String version = topology.versions(node).of(agent);
        return Merge.of(agent, files, !VersionFacts.MERGES_TEMPLATE_BLOCKS.holdsFor(version));
    }
}
