package io.nonet.topology;

import static java.util.Objects.requireNonNull;

import io.nonet.topology.internal.AgentProfiles;
import io.nonet.topology.internal.AllowList;
import io.nonet.topology.internal.TopologyRules;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The checked values of a {@link Topology}, which describes most of them. For Nonet's own modules only.
 *
 * @param named the agents whose version the user has asked for by its number; see {@link #namesVersion}
 * @param earlierNodes the nodes at the launch, and after each change but the last; empty unless {@link Topology#withNodes} made it
 * @param like present if {@link TopologyBuilder#like} has given the agents the user's behaviour
 */
public record TopologyParts(
        String name,
        String datacenter,
        String region,
        Optional<Subnet> subnet,
        List<NodeSpec> nodes,
        Versions versions,
        Set<Agent> named,
        int raftMultiplier,
        Set<Driver> drivers,
        List<ConfigurationFile> configuration,
        List<NodeVersion> nodeVersions,
        boolean acl,
        boolean plainApi,
        boolean offline,
        List<String> allow,
        boolean connect,
        boolean vault,
        String vaultVersion,
        boolean clientDisks,
        List<List<NodeSpec>> earlierNodes,
        Optional<AgentProfiles> like) {
    /** Five, and two that replace some of them. */
    private static final int MOST_SERVERS = 7;

    /** The network of the containers in a Nomad client's own Docker engine, as the image's dockerd service sets it. */
    static final String ENGINE_BRIDGE = "172.31.255.0/24";

    /**
     * @throws TopologyException if a rule is broken: names are DNS labels; there are 1, 3 or 5 Nomad servers and 0 to 50 clients, or no
     *     Nomad at all; 1, 3 or 5 Consul servers and a Consul agent on every node, or no Consul at all; node names differ; there is at least one driver; the
     *     subnet, if given, is large enough and does not overlap the one that the clients' Docker engines use
     */
    public TopologyParts {
        TopologyRules.requireLabel("name", requireNonNull(name, "name"), TopologyRules.LONGEST_NAME);
        TopologyRules.requireLabel("datacenter", requireNonNull(datacenter, "datacenter"), TopologyRules.LONGEST_LABEL);
        TopologyRules.requireLabel("region", requireNonNull(region, "region"), TopologyRules.LONGEST_LABEL);
        nodes = List.copyOf(nodes);
        earlierNodes = earlierNodes.stream().map(List::copyOf).toList();
        requireServers(nodes, !earlierNodes.isEmpty());
        requireUniqueNames(nodes);
        requireNonNull(versions, "versions");
        named = Set.copyOf(named);
        requireRaftMultiplier(raftMultiplier);
        TopologyRules.requireDrivers(drivers);
        // An ordered set, so that the same topology always gives the same files.
        drivers = Collections.unmodifiableSet(EnumSet.copyOf(drivers));
        if (subnet.isPresent()) {
            TopologyRules.requireRoom(subnet.get(), nodes.size());
            requireNoOverlapWithEngines(subnet.get(), drivers);
            for (NodeSpec node : nodes) {
                requireNoOverlapWithEngines(subnet.get(), node.client().drivers());
            }
        }
        configuration = List.copyOf(configuration);
        nodeVersions = List.copyOf(nodeVersions);
        requireExistingNodes(nodeVersions, nodes);
        allow = AllowList.of(allow);
        allow = offline ? List.of() : allow;
        Versions.requireVersion("vault", vaultVersion);
        if (connect && nodes.stream().noneMatch(node -> node.runs(Agent.CONSUL))) {
            throw new TopologyException("connect", "a cluster with Consul", "none")
                    .saying("Connect is a part of Consul, which this cluster leaves out. Remove one of both.");
        }
        if (vault && nodes.stream().noneMatch(node -> node.runs(Agent.NOMAD))) {
            throw new TopologyException("vault", "a cluster with Nomad", "none")
                    .saying("Vault runs on a Nomad server, and this cluster leaves Nomad out. Remove one of both.");
        }
    }

    public static TopologyParts of(Topology topology) {
        return topology.parts;
    }

    /** Whether the user has said which version of an agent they run. If not, the default version stands in for a current one. */
    public boolean namesVersion(Agent agent) {
        return named.contains(agent)
                || !versions.of(agent).equals(Versions.DEFAULT.of(agent))
                || nodeVersions.stream().anyMatch(version -> version.agent() == agent);
    }

    public Topology toTopology() {
        return new Topology(this);
    }

    private static void requireServers(List<NodeSpec> nodes, boolean isRunning) {
        boolean hasConsul = nodes.stream().anyMatch(node -> node.runs(Agent.CONSUL));
        boolean hasNomad = nodes.stream().anyMatch(node -> node.runs(Agent.NOMAD));
        for (Role role : List.of(Role.NOMAD_SERVER, Role.CONSUL_SERVER, Role.NOMAD_CLIENT)) {
            int count = (int) nodes.stream().filter(node -> node.is(role)).count();
            if (role == Role.CONSUL_SERVER ? !hasConsul && hasNomad : !hasNomad) {
                continue;
            }
            if (isRunning && role != Role.NOMAD_CLIENT) {
                TopologyRules.requireRange(role.label() + "s", count, 1, MOST_SERVERS);
            } else {
                requireCount(role, count);
            }
        }
        for (NodeSpec node : nodes) {
            if (hasConsul && !node.runs(Agent.CONSUL)) {
                throw new TopologyException(
                        "nodes", "a Consul agent on every node, or on none", "none on " + node.name());
            }
        }
    }

    static void requireCount(Role role, int count) {
        if (role == Role.NOMAD_CLIENT) {
            TopologyRules.requireRange(role.label() + "s", count, 0, TopologyRules.MOST_CLIENTS);
        } else if (!Set.of(1, 3, 5).contains(count)) {
            throw new TopologyException(role.label() + "s", "1, 3 or 5", String.valueOf(count))
                    .saying(whyNot(role == Role.CONSUL_SERVER ? Agent.CONSUL : Agent.NOMAD, count));
        }
    }

    private static String whyNot(Agent agent, int servers) {
        String remedy = " Give 1, 3 or 5 nodes the role " + agent.servers().label();
        if (servers < 1) {
            return agent == Agent.CONSUL
                    ? "there is no Consul server, so the nodes' Consul agents would have nobody to join." + remedy
                            + ", or write consul: false for Nomad without Consul."
                    : "there is no Nomad server, so no client could register and no job could run." + remedy
                            + ", or write nomad: false for Consul without Nomad.";
        }
        return servers > 5
                ? "Nonet launches at most 5 " + agent.title() + " servers, since more only slow Raft down." + remedy
                        + "."
                : "%d %s servers survive no more failures than %d, since a leader needs a majority.%s."
                        .formatted(servers, agent.title(), servers - 1, remedy);
    }

    static void requireRaftMultiplier(int multiplier) {
        TopologyRules.requireRange("raft-multiplier", multiplier, 1, 10);
    }

    private static void requireNoOverlapWithEngines(Subnet subnet, Set<Driver> drivers) {
        if (drivers.contains(Driver.DOCKER) && subnet.overlaps(ENGINE_BRIDGE)) {
            throw new TopologyException(
                    "subnet",
                    "a network apart from " + ENGINE_BRIDGE + ", which the Docker engines of the Nomad clients use",
                    subnet.toString());
        }
    }

    private static void requireExistingNodes(List<NodeVersion> versions, List<NodeSpec> nodes) {
        for (NodeVersion version : versions) {
            if (!version.isOfRole() && nodes.stream().noneMatch(version::appliesTo)) {
                String agent = version.agent().label();
                throw new TopologyException(
                        "versions." + agent, "the role or the name of a node that runs " + agent, version.toString());
            }
        }
    }

    private static void requireUniqueNames(List<NodeSpec> nodes) {
        var names = new HashSet<String>();
        for (NodeSpec node : nodes) {
            if (node.name().equals(Link.HOST)) {
                throw new TopologyException(
                        "nodes",
                        "no node named " + Link.HOST + ", which stands for the machine outside the cluster",
                        "one");
            }
            if (!names.add(node.name())) {
                throw new TopologyException("nodes", "a different name for each", "two named " + node.name())
                        .saying("two nodes would be named " + node.name() + ". Give their group another name.");
            }
        }
    }
}
