package io.nonet.topology;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes a cluster to launch: its names, its nodes, and what they run. Immutable.
 *
 * <p>Example: {@code Topology.builder().name("staging").nomadClients(5).build()}.
 */
public final class Topology {
    final TopologyParts parts;

    /** What two equal topologies have in common. Whether a default version was named changes nothing in the cluster. */
    private final TopologyParts launched;

    Topology(TopologyParts parts) {
        this.parts = parts;
        this.launched = parts.named().isEmpty()
                ? parts
                : with(name(), nodes(), versions(), Set.of(), nodeVersions(), parts.earlierNodes()).parts;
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

    /** The cluster's name, by which commands and labels refer to it. */
    public String name() {
        return parts.name();
    }

    /** The datacenter of Consul, and of Nomad unless a node has its own. */
    public String datacenter() {
        return parts.datacenter();
    }

    /** Nomad's region. */
    public String region() {
        return parts.region();
    }

    /** The network of the nodes; empty lets the provisioner choose a free one. */
    public Optional<Subnet> subnet() {
        return parts.subnet();
    }

    /** The nodes, in the order in which they get their addresses. */
    public List<NodeSpec> nodes() {
        return parts.nodes();
    }

    /** The versions of the agents. */
    public Versions versions() {
        return parts.versions();
    }

    /** Multiplies Raft's time-outs in Consul and Nomad: from 1 (fastest) to 10. With {@link TopologyBuilder#like}, the larger of both. */
    public int raftMultiplier() {
        return parts.raftMultiplier();
    }

    /** The task drivers of the Nomad clients, unless a node has its own. */
    public Set<Driver> drivers() {
        return parts.drivers();
    }

    /** Your own configuration files for the agents, in the order in which they are read. */
    public List<ConfigurationFile> configuration() {
        return parts.configuration();
    }

    /** Different versions on some of the nodes; if several apply to a node, the last one wins. */
    public List<NodeVersion> nodeVersions() {
        return parts.nodeVersions();
    }

    /** Whether Consul and Nomad deny everything that no token allows. */
    public boolean acl() {
        return parts.acl();
    }

    /** Whether tasks can also call the agents in plain HTTP. */
    public boolean plainApi() {
        return parts.plainApi();
    }

    /** Whether the nodes and their tasks reach nothing but each other. */
    public boolean offline() {
        return parts.offline();
    }

    /** The hosts outside that tasks may reach, or {@code all}; see {@link TopologyBuilder#allow}. Empty if it is offline. */
    public List<String> allow() {
        return parts.allow();
    }

    /** Whether Consul's service mesh is on. */
    public boolean connect() {
        return parts.connect();
    }

    /** Whether it has a Vault server, from which tasks get tokens. */
    public boolean vault() {
        return parts.vault();
    }

    /** The version of that server, if it has or gets one. */
    public String vaultVersion() {
        return parts.vaultVersion();
    }

    /** Whether each Nomad client keeps its allocations on a disk of its own, which a fault can fill. */
    public boolean clientDisks() {
        return parts.clientDisks();
    }

    /** Returns a copy of this topology with other versions; {@link #nodeVersions()} stay as they are. */
    public Topology withVersions(Versions other) {
        return with(name(), nodes(), other, Set.of(Agent.values()), nodeVersions(), parts.earlierNodes());
    }

    /**
     * Returns a copy of this topology with another version of an agent.
     *
     * @param version {@code VERSION} for all nodes, {@code ROLE=VERSION} for those of a role, or {@code NODE=VERSION}
     * @throws TopologyException if it is not a version, or no node of that name or role runs the agent
     */
    public Topology withVersion(Agent agent, String version) {
        String[] parts = version.split("=", 2);
        List<NodeVersion> others = new ArrayList<>(nodeVersions());
        if (parts.length == 1) {
            others.removeIf(other -> other.agent() == agent);
            Set<Agent> named = EnumSet.of(agent);
            named.addAll(this.parts.named());
            return with(name(), nodes(), versions().with(agent, version), named, others, this.parts.earlierNodes());
        }
        others.add(new NodeVersion(agent, parts[0], parts[1]));
        return with(name(), others);
    }

    /**
     * Returns a copy of this topology with the agent of one node upgraded. If all nodes, or all nodes of a role, then run the same version,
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
        List<NodeVersion> shortened = new ArrayList<>(nodeVersions());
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
            entries.filter(entry -> !entry.version().equals(versions().of(agent)))
                    .forEach(shortened::add);
        }
        return with(name(), shortened);
    }

    /** Returns a copy of this topology under another name. */
    public Topology withName(String other) {
        return with(other, nodeVersions());
    }

    /**
     * Returns a copy of this topology after nodes were added or removed while it ran. It may have any number of servers from 1 to 7. Its links keep their
     * listen ports.
     *
     * @throws TopologyException if another rule is broken
     */
    public Topology withNodes(List<NodeSpec> others) {
        return with(
                name(),
                others,
                versions(),
                parts.named(),
                nodeVersions().stream()
                        .filter(version -> version.isOfRole() || others.stream().anyMatch(version::appliesTo))
                        .toList(),
                Stream.concat(parts.earlierNodes().stream(), Stream.of(nodes())).toList());
    }

    private Topology with(String otherName, List<NodeVersion> others) {
        return with(otherName, nodes(), versions(), parts.named(), others, parts.earlierNodes());
    }

    private Topology with(
            String otherName,
            List<NodeSpec> otherNodes,
            Versions other,
            Set<Agent> named,
            List<NodeVersion> others,
            List<List<NodeSpec>> earlier) {
        return new TopologyParts(
                        otherName,
                        datacenter(),
                        region(),
                        subnet(),
                        otherNodes,
                        other,
                        named,
                        raftMultiplier(),
                        drivers(),
                        configuration(),
                        others,
                        acl(),
                        plainApi(),
                        offline(),
                        allow(),
                        connect(),
                        vault(),
                        vaultVersion(),
                        clientDisks(),
                        earlier,
                        parts.like())
                .toTopology();
    }

    /** The versions that a node runs. */
    public Versions versions(NodeSpec node) {
        Versions found = versions();
        for (NodeVersion other : nodeVersions()) {
            found = other.appliesTo(node) ? found.with(other.agent(), other.version()) : found;
        }
        return found;
    }

    /** The different pairs of versions that nodes run; the cluster's own pair comes first. */
    public List<Versions> allVersions() {
        return Stream.concat(Stream.of(versions()), nodes().stream().map(this::versions))
                .distinct()
                .toList();
    }

    /** The version of an agent as text: {@code 1.6.1}, or {@code 1.6.1, nomad-client=1.4.3} if nodes differ. */
    public String versionsOf(Agent agent) {
        String others = nodeVersions().stream()
                .filter(other -> other.agent() == agent)
                .map(other -> ", " + other)
                .collect(Collectors.joining());
        return versions().of(agent) + others;
    }

    /** The versions as text, by the agent's {@linkplain Agent#label() label}, as run files record them. */
    public Map<String, String> versionsByAgent() {
        return agents().stream().collect(Collectors.toMap(Agent::label, this::versionsOf));
    }

    /** Whether it has Consul. Every cluster has that, Nomad or both. */
    public boolean hasConsul() {
        return !consulServers().isEmpty();
    }

    public boolean hasNomad() {
        return !nomadServers().isEmpty();
    }

    /** The node that runs Vault: the first Nomad server that runs no tasks, or else the first. Empty without Vault. */
    public Optional<NodeSpec> vaultNode() {
        return vault()
                ? nomadServers().stream().min(Comparator.comparing(node -> node.is(Role.NOMAD_CLIENT)))
                : Optional.empty();
    }

    /** Those of Consul and Nomad that it has, in this order. */
    public List<Agent> agents() {
        return Stream.of(Agent.values())
                .filter(agent -> !nodes(agent.servers()).isEmpty())
                .toList();
    }

    /** Nomad's datacenter of a node. */
    public String datacenter(NodeSpec node) {
        return node.client().datacenter().orElse(datacenter());
    }

    /** Nomad's datacenters that have nodes, in the order of the nodes. */
    public List<String> datacenters() {
        return nodes().stream().map(this::datacenter).distinct().toList();
    }

    /**
     * The nodes of one of Nomad's datacenters. Nodes that are no clients are in the topology's.
     *
     * @throws TopologyException if it has none; the message lists the datacenters
     */
    public List<NodeSpec> nodesIn(String nomadDatacenter) {
        if (!datacenters().contains(nomadDatacenter)) {
            throw new TopologyException(
                    "datacenter of cluster " + name(),
                    "one of " + String.join(", ", datacenters()),
                    "\"" + nomadDatacenter + "\"");
        }
        return nodes().stream()
                .filter(node -> datacenter(node).equals(nomadDatacenter))
                .toList();
    }

    /** The task drivers of a node; none unless it is a Nomad client. */
    public Set<Driver> drivers(NodeSpec node) {
        if (!node.is(Role.NOMAD_CLIENT)) {
            return Set.of();
        }
        return node.client().drivers().isEmpty() ? drivers() : node.client().drivers();
    }

    /** The nodes that have a role, alone or among others, in order; empty if there are none. */
    public List<NodeSpec> nodes(Role role) {
        return nodes().stream().filter(node -> node.is(role)).toList();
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
        return nodes().stream().filter(node -> drivers(node).contains(driver)).toList();
    }

    /** The nodes that run a Nomad agent in either mode. */
    public List<NodeSpec> nomadNodes() {
        return nodes(Agent.NOMAD);
    }

    /** The nodes that run an agent in either mode. */
    public List<NodeSpec> nodes(Agent agent) {
        return nodes().stream().filter(node -> node.runs(agent)).toList();
    }

    /** Your own configuration files that an agent reads on nodes of a role, in order; empty if there are none. */
    public List<ConfigurationFile> configuration(Agent agent, Role role) {
        return configuration().stream()
                .filter(file -> file.agent() == agent && file.roles().contains(role))
                .toList();
    }

    /** Your own configuration files that an agent reads on a node, in order: those for any of its roles. */
    public List<ConfigurationFile> configurationOf(Agent agent, NodeSpec node) {
        return configuration().stream()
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
        return nodes().stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow(() -> {
                    String known = nodes().stream().map(NodeSpec::name).collect(Collectors.joining(", "));
                    return new TopologyException("node of cluster " + name(), "one of " + known, "\"" + name + "\"");
                });
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Topology topology && launched.equals(topology.launched);
    }

    @Override
    public int hashCode() {
        return launched.hashCode();
    }

    @Override
    public String toString() {
        return parts.toString().replaceFirst("^TopologyParts", "Topology");
    }
}
