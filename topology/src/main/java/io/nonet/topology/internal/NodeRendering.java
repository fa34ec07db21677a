package io.nonet.topology.internal;

import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.Subnet;
import io.nonet.topology.Topology;
import io.nonet.topology.profiles.internal.AgentProfiles;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Renders the files that a node's components and the user's behaviour give it. */
public final class NodeRendering {
    /** Secrets for files that are only read, and never given to a node. */
    public static final NodeFiles.Secrets PLACEHOLDERS = new NodeFiles.Secrets() {
        @Override
        public String gossipKey(Agent agent) {
            return "";
        }

        @Override
        public String token(String name) {
            return name;
        }
    };

    private NodeRendering() {}

    /** The files of a node, by their paths. */
    public static Map<String, NodeFiles.Text> render(
            Topology topology, NodeSpec node, Addresses addresses, NodeFiles.Secrets secrets) {
        NodeFiles files = ofComponents(topology, node, addresses, secrets);
        for (Agent agent : Agent.values()) {
            addUsersBehaviour(files, agent, false);
        }
        return files.finish();
    }

    /** The files as the node's components write them, which the caller may still change. */
    public static NodeFiles ofComponents(
            Topology topology, NodeSpec named, Addresses addresses, NodeFiles.Secrets secrets) {
        NodeSpec node = topology.node(named.name());
        NodeFiles files =
                new NodeFiles(topology, node, addresses, LinkTable.of(topology).at(node), secrets);
        files.variable("NODE", node.name());
        files.variable("CLUSTER", topology.name());
        Components.of(topology, node).forEach(component -> component.write(files));
        if (node.is(Role.NOMAD_CLIENT)) {
            files.variable("BEFORE_NOMAD", files.beforeNomad);
            files.configuration(NodeFiles.NOMAD)
                    .withObject("/client/reserved")
                    .put("reserved_ports", String.join(",", files.reservedPorts));
        }
        return files;
    }

    /**
     * Adds what an agent takes from the user's files, if the topology has such files.
     *
     * @param isVerbatim whether the caller also gives the agent the user's own text, as a rehearsal does
     */
    public static void addUsersBehaviour(NodeFiles files, Agent agent, boolean isVerbatim) {
        if (files.node.runs(agent)) {
            AgentProfiles.of(files.topology).ifPresent(like -> UserBehaviour.apply(like, files, agent, isVerbatim));
        }
    }

    public static Addresses placeholderAddresses(Topology topology) {
        return Addresses.assign(topology, Subnet.parse("10.0.0.0/24"));
    }

    /** The rules of a node's packet filter, with placeholders for addresses. */
    public static String packetFilter(Topology topology, NodeSpec node) {
        return render(topology, node, placeholderAddresses(topology), PLACEHOLDERS).entrySet().stream()
                .filter(file -> file.getKey().endsWith(".nft"))
                .map(file -> file.getValue().content())
                .collect(Collectors.joining("\n"));
    }

    /** The texts that an agent reads, by their names, with placeholders for addresses and secrets. */
    public static Map<String, String> textsOf(Topology topology, NodeSpec node, Agent agent) {
        return textsAmong(render(topology, node, placeholderAddresses(topology), PLACEHOLDERS), agent);
    }

    /** The texts of an agent's configuration among the files of a node, by their names. */
    public static Map<String, String> textsAmong(Map<String, NodeFiles.Text> files, Agent agent) {
        String folder = "/etc/" + agent.label() + ".d/";
        Map<String, String> texts = new TreeMap<>();
        files.forEach((path, text) -> {
            if (path.startsWith(folder)) {
                texts.put(path.substring(folder.length()), text.content());
            }
        });
        return texts;
    }
}
