package io.nonet.topology;

import static java.util.Objects.requireNonNull;

import io.nonet.topology.internal.AgentProfiles;
import io.nonet.topology.internal.AllowList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes a cluster to launch: its names, its nodes, and what they run.
 *
 * <p>Example: {@code Topology.builder().name("staging").nomadClients(5).build()}.
 *
 * @param name the cluster's name, by which commands and labels refer to it
 * @param datacenter of Consul, and of Nomad unless a node has its own
 * @param region of Nomad
 * @param subnet the network of the nodes; empty lets the provisioner choose a free one
 * @param nodes in the order in which they get their addresses
 * @param versions of the agents
 * @param raftMultiplier multiplies Raft's time-outs in Consul and Nomad: from 1 (fastest) to 10. With {@code like}, the larger of both
 * @param drivers the task drivers of the Nomad clients, unless a node has its own
 * @param configuration your own configuration files for the agents, in the order in which they are read
 * @param nodeVersions different versions on some of the nodes; if several apply to a node, the last one wins
 * @param acl whether Consul and Nomad deny everything that no token allows
 * @param plainApi whether tasks can also call the agents in plain HTTP
 * @param offline whether the nodes and their tasks reach nothing but each other
 * @param allow the hosts outside that tasks may reach, or {@code all}; see {@link TopologyBuilder#allow}. Empty if it is offline
 * @param connect whether Consul's service mesh is on
 * @param vault whether it has a Vault server, from which tasks get tokens
 * @param vaultVersion the version of that server, if it has or gets one
 * @param clientDisks whether each Nomad client keeps its allocations on a disk of its own, which a fault can fill
 * @param earlierNodes the nodes at the launch, and after each change but the last; empty unless {@link #withNodes} made it
 * @param like present if {@link TopologyBuilder#like} has given the agents your behaviour; its content is internal
 */
public record Topology(
        String name,
        String datacenter,
        String region,
        Optional<Subnet> subnet,
        List<NodeSpec> nodes,
        Versions versions,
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
     * @throws TopologyException if a rule is broken: names are DNS labels; there are 1, 3 or 5 Nomad servers, and 0 to 50 clients; 1,
     *     3 or 5 Consul servers and a Consul agent on every node, or none at all; node names differ; there is at least one driver; the
     *     subnet, if given, is large enough and does not overlap the one that the clients' Docker engines use
     */
    public Topology {
        TopologyRules.requireLabel("name", requireNonNull(name, "name"), TopologyRules.LONGEST_NAME);
        TopologyRules.requireLabel("datacenter", requireNonNull(datacenter, "datacenter"), TopologyRules.LONGEST_LABEL);
        TopologyRules.requireLabel("region", requireNonNull(region, "region"), TopologyRules.LONGEST_LABEL);
        nodes = List.copyOf(nodes);
        earlierNodes = earlierNodes.stream().map(List::copyOf).toList();
        requireServers(nodes, !earlierNodes.isEmpty());
        requireUniqueNames(nodes);
        requireNonNull(versions, "versions");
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
    }

    /** A topology with the same versions on all nodes and no configuration files of your own. */
    public Topology(
            String name,
            String datacenter,
            String region,
            Optional<Subnet> subnet,
            List<NodeSpec> nodes,
            Versions versions,
            int raftMultiplier,
            Set<Driver> drivers) {
        this(
                name,
                datacenter,
                region,
                subnet,
                nodes,
                versions,
                raftMultiplier,
                drivers,
                List.of(),
                List.of(),
                false,
                false,
                false,
                List.of(),
                false,
                false,
                Versions.DEFAULT_VAULT,
                false,
                List.of(),
                Optional.empty());
    }

    /** The default cluster, {@code nonet}: three Consul servers, three Nomad servers, three Nomad clients with all drivers. */
    public static Topology nineNodes() {
        return builder().build();
    }

    /** The default cluster with the nodes of a layout. */
    public static Topology of(Layout layout) {
        return builder().layout(layout).build();
    }

    /** A builder that starts from the values of {@link #nineNodes()}. */
    public static TopologyBuilder builder() {
        return new TopologyBuilder();
    }

    /** A builder that starts from these values; it orders the nodes by role. */
    public TopologyBuilder toBuilder() {
        return new TopologyBuilder(this);
    }

    /** The same cluster with other versions; {@link #nodeVersions()} stay as they are. */
    public Topology withVersions(Versions other) {
        return with(name, other, nodeVersions);
    }

    /**
     * The same cluster with another version of an agent.
     *
     * @param version {@code VERSION} for all nodes, {@code ROLE=VERSION} for those of a role, or {@code NODE=VERSION}
     * @throws TopologyException if it is not a version, or no node of that name or role runs the agent
     */
    public Topology withVersion(Agent agent, String version) {
        String[] parts = version.split("=", 2);
        List<NodeVersion> others = new ArrayList<>(nodeVersions);
        if (parts.length == 1) {
            others.removeIf(other -> other.agent() == agent);
            return with(name, versions.with(agent, version), others);
        }
        others.add(new NodeVersion(agent, parts[0], parts[1]));
        return with(name, versions, others);
    }

    /**
     * The same cluster with the agent of one node upgraded. If all nodes, or all nodes of a role, then run the same version,
     * {@link #nodeVersions()} say so in one entry.
     *
     * @throws TopologyException if it is not a version
     */
    public Topology withUpgraded(NodeSpec node, Agent agent, String version) {
        Topology changed = withVersion(agent, node.name() + "=" + version);
        if (nodes(agent).stream()
                .allMatch(each -> changed.versions(each).of(agent).equals(version))) {
            return withVersion(agent, version);
        }
        List<NodeVersion> shortened = new ArrayList<>(nodeVersions);
        shortened.removeIf(other -> other.agent() == agent);
        Set<NodeSpec> covered = new HashSet<>();
        for (Role role : Role.values()) {
            // A node with several roles needs one entry.
            List<NodeVersion> ofRole = nodes(role).stream()
                    .filter(each -> agent.runsOn(role) && !covered.contains(each))
                    .map(each -> new NodeVersion(
                            agent, each.name(), changed.versions(each).of(agent)))
                    .toList();
            boolean same = !ofRole.isEmpty()
                    && nodes(role).stream()
                                    .map(each -> changed.versions(each).of(agent))
                                    .distinct()
                                    .count()
                            == 1;
            nodes(role).stream().filter(each -> agent.runsOn(role)).forEach(covered::add);
            Stream<NodeVersion> entries = same
                    ? Stream.of(
                            new NodeVersion(agent, role.label(), ofRole.get(0).version()))
                    : ofRole.stream();
            entries.filter(entry -> !entry.version().equals(versions.of(agent))).forEach(shortened::add);
        }
        return with(name, versions, shortened);
    }

    /** The same cluster under another name. */
    public Topology withName(String other) {
        return with(other, versions, nodeVersions);
    }

    /**
     * The same cluster after nodes were added or removed while it ran. It may have any number of servers from 1 to 7. Its links keep their
     * listen ports.
     *
     * @throws TopologyException if another rule is broken
     */
    public Topology withNodes(List<NodeSpec> others) {
        return with(
                name,
                others,
                versions,
                nodeVersions.stream()
                        .filter(version -> version.isOfRole() || others.stream().anyMatch(version::appliesTo))
                        .toList(),
                Stream.concat(earlierNodes.stream(), Stream.of(nodes)).toList());
    }

    private Topology with(String otherName, Versions other, List<NodeVersion> others) {
        return with(otherName, nodes, other, others, earlierNodes);
    }

    private Topology with(
            String otherName,
            List<NodeSpec> otherNodes,
            Versions other,
            List<NodeVersion> others,
            List<List<NodeSpec>> earlier) {
        return new Topology(
                otherName,
                datacenter,
                region,
                subnet,
                otherNodes,
                other,
                raftMultiplier,
                drivers,
                configuration,
                others,
                acl,
                plainApi,
                offline,
                allow,
                connect,
                vault,
                vaultVersion,
                clientDisks,
                earlier,
                like);
    }

    /** The versions that a node runs. */
    public Versions versions(NodeSpec node) {
        Versions found = versions;
        for (NodeVersion other : nodeVersions) {
            found = other.appliesTo(node) ? found.with(other.agent(), other.version()) : found;
        }
        return found;
    }

    /** The different pairs of versions that nodes run; the cluster's own pair comes first. */
    public List<Versions> allVersions() {
        return Stream.concat(Stream.of(versions), nodes.stream().map(this::versions))
                .distinct()
                .toList();
    }

    /** The version of an agent as text: {@code 1.6.1}, or {@code 1.6.1, nomad-client=1.4.3} if nodes differ. */
    public String versionsOf(Agent agent) {
        String others = nodeVersions.stream()
                .filter(other -> other.agent() == agent)
                .map(other -> ", " + other)
                .collect(Collectors.joining());
        return versions.of(agent) + others;
    }

    /** The versions as text, by the agent's {@linkplain Agent#label() label}, as run files record them. */
    public Map<String, String> versionsByAgent() {
        return agents().stream().collect(Collectors.toMap(Agent::label, this::versionsOf));
    }

    /** Whether it has Consul. Every cluster has Nomad. */
    public boolean hasConsul() {
        return !consulServers().isEmpty();
    }

    /** The node that runs Vault: the first Nomad server that runs no tasks, or else the first. Empty without Vault. */
    public Optional<NodeSpec> vaultNode() {
        return vault
                ? nomadServers().stream().min(Comparator.comparing(node -> node.is(Role.NOMAD_CLIENT)))
                : Optional.empty();
    }

    /** Consul, if it has that, and Nomad. */
    public List<Agent> agents() {
        return hasConsul() ? List.of(Agent.values()) : List.of(Agent.NOMAD);
    }

    /** Nomad's datacenter of a node. */
    public String datacenter(NodeSpec node) {
        return node.client().datacenter().orElse(datacenter);
    }

    /** Nomad's datacenters that have nodes, in the order of the nodes. */
    public List<String> datacenters() {
        return nodes.stream().map(this::datacenter).distinct().toList();
    }

    /**
     * The nodes of one of Nomad's datacenters. Nodes that are no clients are in the topology's.
     *
     * @throws TopologyException if it has none; the message lists the datacenters
     */
    public List<NodeSpec> nodesIn(String nomadDatacenter) {
        if (!datacenters().contains(nomadDatacenter)) {
            throw new TopologyException(
                    "datacenter of cluster " + name,
                    "one of " + String.join(", ", datacenters()),
                    "\"" + nomadDatacenter + "\"");
        }
        return nodes.stream()
                .filter(node -> datacenter(node).equals(nomadDatacenter))
                .toList();
    }

    /** The task drivers of a node; none unless it is a Nomad client. */
    public Set<Driver> drivers(NodeSpec node) {
        if (!node.is(Role.NOMAD_CLIENT)) {
            return Set.of();
        }
        return node.client().drivers().isEmpty() ? drivers : node.client().drivers();
    }

    /** The nodes that have a role, alone or among others, in order; empty if there are none. */
    public List<NodeSpec> nodes(Role role) {
        return nodes.stream().filter(node -> node.is(role)).toList();
    }

    public List<NodeSpec> consulServers() {
        return nodes(Role.CONSUL_SERVER);
    }

    public List<NodeSpec> nomadServers() {
        return nodes(Role.NOMAD_SERVER);
    }

    /** The nodes that run tasks. */
    public List<NodeSpec> nomadClients() {
        return nodes(Role.NOMAD_CLIENT);
    }

    /** The nodes that run tasks of a driver. */
    public List<NodeSpec> nomadClients(Driver driver) {
        return nodes.stream().filter(node -> drivers(node).contains(driver)).toList();
    }

    /** The nodes that run a Nomad agent in either mode. */
    public List<NodeSpec> nomadNodes() {
        return nodes(Agent.NOMAD);
    }

    /** The nodes that run an agent in either mode. */
    public List<NodeSpec> nodes(Agent agent) {
        return nodes.stream().filter(node -> node.runs(agent)).toList();
    }

    /** Your own configuration files that an agent reads on nodes of a role, in order; empty if there are none. */
    public List<ConfigurationFile> configuration(Agent agent, Role role) {
        return configuration.stream()
                .filter(file -> file.agent() == agent && file.roles().contains(role))
                .toList();
    }

    /** Your own configuration files that an agent reads on a node, in order: those for any of its roles. */
    public List<ConfigurationFile> configurationOf(Agent agent, NodeSpec node) {
        return configuration.stream()
                .filter(file -> file.agent() == agent
                        && node.runs(agent)
                        && file.roles().stream().anyMatch(node::is))
                .toList();
    }

    /**
     * The node of this name.
     *
     * @throws TopologyException if there is none; the message lists the names of the nodes
     */
    public NodeSpec node(String name) {
        return nodes.stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow(() -> {
                    String known = nodes.stream().map(NodeSpec::name).collect(Collectors.joining(", "));
                    return new TopologyException("node of cluster " + this.name, "one of " + known, "\"" + name + "\"");
                });
    }

    private static void requireServers(List<NodeSpec> nodes, boolean isRunning) {
        boolean hasConsul = nodes.stream().anyMatch(node -> node.runs(Agent.CONSUL));
        for (Role role : List.of(Role.NOMAD_SERVER, Role.CONSUL_SERVER, Role.NOMAD_CLIENT)) {
            int count = (int) nodes.stream().filter(node -> node.is(role)).count();
            if (!hasConsul && role == Role.CONSUL_SERVER) {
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
                    : "there is no Nomad server, so no client could register and no job could run." + remedy + ".";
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
