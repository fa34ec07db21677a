package io.nonet.cluster.internal;

import io.nonet.observe.Observation.StockDifference;
import io.nonet.topology.ConfigurationFile;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.settings.internal.AgentSettings;
import io.nonet.topology.settings.internal.ConfigurationReader;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Tracks how one cluster differs from a stock install of Consul and Nomad, so that reports can list it. The topology of a running cluster
 * lacks the user's configuration files, which may have secrets. So its folder has a line {@code DIFFERENCE NODE AGENT FILE} for each
 * difference that such a file has ended.
 */
public record ClusterDifferences(ClusterDirectory directory) {
    /** Takes note of the files with which a cluster is launched. */
    public void launched(Topology topology) {
        List<String> lines = new ArrayList<>();
        for (ConfigurationFile file : topology.configuration()) {
            topology.nodes().stream()
                    .filter(node -> file.roles().stream().anyMatch(node::is))
                    .forEach(node -> lines.addAll(lines(file, node)));
        }
        directory.writeEndedDifferences(lines);
    }

    /** Takes note of a file that replaces any of the same name on these nodes. */
    public void configured(ConfigurationFile file, List<NodeSpec> nodes) {
        List<String> lines = new ArrayList<>(directory.readEndedDifferences());
        for (NodeSpec node : nodes) {
            lines.removeIf(line -> line.endsWith(place(file, node)));
            lines.addAll(lines(file, node));
        }
        directory.writeEndedDifferences(lines);
    }

    public List<StockDifference> of(Topology topology, Place place) {
        List<String> lines = directory.readEndedDifferences();
        return KnownDifference.of(
                topology,
                place.name(),
                (row, node) -> lines.stream().anyMatch(line -> line.startsWith(row.id() + " " + node.name() + " ")));
    }

    private static List<String> lines(ConfigurationFile file, NodeSpec node) {
        AgentSettings settings = new AgentSettings(ConfigurationReader.read(file.name(), file.text()));
        return Stream.of(KnownDifference.values())
                .filter(row -> row.isEndedBy(file.agent(), settings))
                .map(row -> row.id() + place(file, node))
                .toList();
    }

    private static String place(ConfigurationFile file, NodeSpec node) {
        return " " + node.name() + " " + file.agent().label() + " " + file.plainName();
    }
}
