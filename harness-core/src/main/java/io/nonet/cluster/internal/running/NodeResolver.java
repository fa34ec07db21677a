package io.nonet.cluster.internal.running;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.NoAgreedLeaderException;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.NamedNode;
import io.nonet.cluster.internal.ServerOrder;
import io.nonet.cluster.internal.Words;
import io.nonet.observe.Observation;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Resolves a list of {@linkplain Cluster#nodes node selectors}, such as {@code consul-0} or {@code leader:consul}, to nodes. All selectors
 * of one list see the same leader.
 */
public final class NodeResolver {
    private static final String DATACENTER = "datacenter:";

    private final Cluster cluster;
    private final ClusterDirectory directory;
    private final Procedure procedure;
    private final Topology topology;
    private final Function<Agent, AgentSystem> systems;
    private final Map<Agent, NodeSpec> leaders = new EnumMap<>(Agent.class);
    private final Set<NamedNode> chosen = new LinkedHashSet<>();

    public NodeResolver(
            Cluster cluster, ClusterDirectory directory, Procedure procedure, Function<Agent, AgentSystem> systems) {
        this.cluster = cluster;
        this.directory = directory;
        this.procedure = procedure;
        this.topology = cluster.topology();
        this.systems = systems;
    }

    /** Like {@link Cluster#nodes}, with the role by which each was chosen. A node comes once for each such role. */
    public List<NamedNode> resolve(List<String> lists) {
        for (String list : lists) {
            for (String word : list.split(",", -1)) {
                add(word);
            }
        }
        return List.copyOf(chosen);
    }

    private void add(String word) {
        if (topology.nodes().stream().anyMatch(node -> node.name().equals(word))) {
            chosen.add(new NamedNode(topology.node(word)));
            return;
        }
        List<NamedNode> meant = meaning(word);
        if (meant.isEmpty()) {
            throw new TopologyException(word, "a node", "none")
                    .saying("cluster " + cluster.name() + " has no " + word + ".");
        }
        procedure.step(
                "resolve " + word + " to "
                        + Words.names(meant.stream().map(NamedNode::node).toList()),
                () -> {
                    chosen.addAll(meant);
                    cluster.timeline()
                            .record(new Observation.NodesNamed(
                                    word, meant.stream().map(NamedNode::name).toList()));
                });
    }

    private List<NamedNode> meaning(String word) {
        if (word.equals("all")) {
            return topology.nodes().stream().map(NamedNode::new).toList();
        }
        if (word.startsWith(DATACENTER)) {
            return topology.nodesIn(word.substring(DATACENTER.length())).stream()
                    .map(NamedNode::new)
                    .toList();
        }
        for (Role role : Role.values()) {
            if (word.equals(role.label())) {
                return as(role, topology.nodes(role));
            }
        }
        for (Agent agent : Agent.values()) {
            if (word.equals("leader:" + agent.label())) {
                return as(agent.servers(), List.of(leader(agent)));
            }
            if (word.equals("follower:" + agent.label())) {
                return as(agent.servers(), List.of(nextFollower(agent)));
            }
            if (word.equals("followers:" + agent.label())) {
                return as(agent.servers(), followers(agent));
            }
        }
        throw new TopologyException(
                "node of cluster " + cluster.name(),
                "one of " + Words.names(topology.nodes())
                        + "; or a role, all, datacenter:NAME, or leader:, follower: or followers: with consul or nomad",
                "\"" + word + "\"");
    }

    private NodeSpec leader(Agent agent) {
        try {
            return leaders.computeIfAbsent(agent, key -> systems.apply(agent).awaitLiveLeader());
        } catch (NoAgreedLeaderException e) {
            throw new NoAgreedLeaderException(
                    e,
                    "Name a server (%s), or all with %s. To see why none leads: nonet status --name %s."
                            .formatted(
                                    Words.names(topology.nodes(agent.servers())),
                                    agent.servers().label(),
                                    cluster.name()));
        }
    }

    private List<NodeSpec> followers(Agent agent) {
        List<NodeSpec> followers = systems.apply(agent).followersOf(leader(agent));
        if (followers.isEmpty()) {
            throw noFollower(agent, "no server");
        }
        return followers;
    }

    /** A server that was just cut off still names its leader, so those without a fault come first. */
    private NodeSpec nextFollower(Agent agent) {
        ServerOrder order = new ServerOrder(topology.nodes(agent.servers()), Service.of(agent), directory.readFaults());
        return order.bestFirst(Optional.empty()).stream()
                .filter(followers(agent)::contains)
                .filter(server ->
                        chosen.stream().noneMatch(named -> named.node().equals(server) && named.agent() == agent))
                .findFirst()
                .orElseThrow(() -> noFollower(agent, "no further server"));
    }

    private EnvironmentUnusableException noFollower(Agent agent, String none) {
        return new EnvironmentUnusableException(
                leader(agent).name() + " leads " + agent.title() + ", and " + none + " follows it.",
                "Name a server: " + Words.names(topology.nodes(agent.servers())) + ".");
    }

    private static List<NamedNode> as(Role role, List<NodeSpec> nodes) {
        return nodes.stream()
                .map(node -> new NamedNode(node, Optional.of(role)))
                .toList();
    }
}
