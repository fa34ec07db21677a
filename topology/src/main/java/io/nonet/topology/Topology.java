package io.nonet.topology;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes a cluster to launch: its names, its nodes, and what they run. Immutable.
 *
 * <p>Example: {@code Topology.builder().name("staging").nomadClients(5).build()}.
 *
 * @param name the cluster's name, by which commands and labels refer to it
 * @param datacenter the datacenter of Consul, and of Nomad unless a node has its own
 * @param region Nomad's region
 * @param subnet the network of the nodes; empty lets the provisioner choose a free one
 * @param nodes the nodes, in the order in which they get their addresses
 * @param versions the versions of the agents
 * @param named the agents whose version you have asked for by its number; see {@link #namesVersion}
 * @param raftMultiplier multiplies Raft's time-outs in Consul and Nomad: from 1 (fastest) to 10. With {@link Builder#like}, the larger of both
 * @param drivers the task drivers of the Nomad clients, unless a node has its own
 * @param configuration your own configuration files for the agents, in the order in which they are read
 * @param nodeVersions different versions on some of the nodes; if several apply to a node, the last one wins
 * @param acl whether Consul and Nomad deny everything that no token allows
 * @param plainApi whether tasks can also call the agents in plain HTTP
 * @param offline whether the nodes and their tasks reach nothing but each other
 * @param allow the hosts outside that tasks may reach, or {@code all}; see {@link Builder#allow}. Empty if it is offline
 * @param connect whether Consul's service mesh is on
 * @param vault whether it has a Vault server, from which tasks get tokens
 * @param vaultVersion the version of that server, if it has or gets one
 * @param clientDisks whether each Nomad client keeps its allocations on a disk of its own, which a fault can fill
 * @param earlierNodes the nodes at the launch, and after each change but the last; empty unless {@link #withNodes} has made this topology
 * @param like how the agents behave, if they follow your own agents' files
 */
public record Topology(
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
        Optional<AgentBehaviour> like) {
    /**
     * @throws TopologyException if a rule is broken: names are DNS labels; there are 1, 3 or 5 Nomad servers and 0 to 50 clients, or no
     *     Nomad at all; 1, 3 or 5 Consul servers and a Consul agent on every node, or no Consul at all; node names differ; there is at least one driver; the
     *     subnet, if given, is large enough and does not overlap the one that the clients' Docker engines use
     */
    public Topology {
        ValueRules.requireLabel("name", requireNonNull(name, "name"), ValueRules.LONGEST_NAME);
        ValueRules.requireLabel("datacenter", requireNonNull(datacenter, "datacenter"), ValueRules.LONGEST_LABEL);
        ValueRules.requireLabel("region", requireNonNull(region, "region"), ValueRules.LONGEST_LABEL);
        nodes = List.copyOf(nodes);
        earlierNodes = earlierNodes.stream().map(List::copyOf).toList();
        TopologyRules.requireServers(nodes, !earlierNodes.isEmpty());
        TopologyRules.requireUniqueNames(nodes);
        requireNonNull(versions, "versions");
        named = Set.copyOf(named);
        TopologyRules.requireRaftMultiplier(raftMultiplier);
        ValueRules.requireDrivers(drivers);
        // An ordered set, so that the same topology always gives the same files.
        drivers = Collections.unmodifiableSet(EnumSet.copyOf(drivers));
        if (subnet.isPresent()) {
            subnet.get().requireRoomFor(nodes.size());
            TopologyRules.requireNoOverlapWithEngines(subnet.get(), drivers);
            for (NodeSpec node : nodes) {
                TopologyRules.requireNoOverlapWithEngines(
                        subnet.get(), node.client().drivers());
            }
        }
        configuration = List.copyOf(configuration);
        nodeVersions = List.copyOf(nodeVersions);
        TopologyRules.requireExistingNodes(nodeVersions, nodes);
        allow = TopologyRules.allowList(allow);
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

    /** The default cluster, {@code nonet}: three Consul servers, three Nomad servers, three Nomad clients with all drivers. */
    public static Topology nineNodes() {
        return builder().build();
    }

    /** The default cluster with the nodes of a layout. */
    public static Topology of(Layout layout) {
        return builder().layout(layout).build();
    }

    /** A builder that starts from the values of {@link #nineNodes()}. */
    public static Builder builder() {
        return new Builder();
    }

    /** A builder that starts from these values; it orders the nodes by role. */
    public Builder toBuilder() {
        return new Builder(this);
    }

    /** Returns a copy of this topology with other versions; {@link #nodeVersions()} stay as they are. */
    public Topology withVersions(Versions other) {
        return with(name(), nodes(), other, Set.of(Agent.values()), nodeVersions(), earlierNodes());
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
            named.addAll(named());
            return with(name(), nodes(), versions().with(agent, version), named, others, earlierNodes());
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
                named(),
                nodeVersions().stream()
                        .filter(version -> version.isOfRole() || others.stream().anyMatch(version::appliesTo))
                        .toList(),
                Stream.concat(earlierNodes().stream(), Stream.of(nodes())).toList());
    }

    private Topology with(String otherName, List<NodeVersion> others) {
        return with(otherName, nodes(), versions(), named(), others, earlierNodes());
    }

    private Topology with(
            String otherName,
            List<NodeSpec> otherNodes,
            Versions other,
            Set<Agent> named,
            List<NodeVersion> others,
            List<List<NodeSpec>> earlier) {
        return new Topology(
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
                like());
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

    /** Whether the user has said which version of an agent they run. If not, the default version stands in for a current one. */
    public boolean namesVersion(Agent agent) {
        return named.contains(agent)
                || !versions.of(agent).equals(Versions.DEFAULT.of(agent))
                || nodeVersions.stream().anyMatch(version -> version.agent() == agent);
    }

    /**
     * Returns a copy of this topology whose agents behave in this way.
     *
     * @param multiplier the larger of the multipliers that this behaviour gives Consul's and Nomad's Raft
     */
    public Topology withLike(AgentBehaviour behaviour, int multiplier) {
        return new Topology(
                name,
                datacenter,
                region,
                subnet,
                nodes,
                versions,
                named,
                multiplier,
                drivers,
                configuration,
                nodeVersions,
                acl,
                plainApi,
                offline,
                allow,
                connect,
                vault,
                vaultVersion,
                clientDisks,
                earlierNodes,
                Optional.of(behaviour));
    }

    /** Ignores {@link #named}: whether a default version was named changes nothing in the cluster. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Topology topology && launched().equals(topology.launched());
    }

    @Override
    public int hashCode() {
        return launched().hashCode();
    }

    private List<Object> launched() {
        return List.of(
                name,
                datacenter,
                region,
                subnet,
                nodes,
                versions,
                raftMultiplier,
                drivers,
                configuration,
                nodeVersions,
                acl,
                plainApi,
                offline,
                allow,
                connect,
                vault,
                vaultVersion,
                clientDisks,
                earlierNodes,
                like);
    }

    /**
     * Builds a {@link Topology}, starting from the default cluster of nine nodes.
     *
     * <p>Each method checks its value at once; {@link #build()} checks that the values fit together. Both throw a
     * {@link TopologyException} that names the key of a topology file. Not thread-safe.
     */
    public static final class Builder {

        private NodeDraft nodes = new NodeDraft();
        private boolean consul = true;
        private boolean nomad = true;
        private boolean acl;
        private boolean plainApi;
        private boolean offline;
        private final List<String> allow = new ArrayList<>();
        private boolean connect;
        private boolean vault;
        private boolean clientDisks;
        private String vaultVersion = Versions.DEFAULT_VAULT;
        private String name = "nonet";
        private String datacenter = "dc1";
        private String region = "global";
        private Optional<Subnet> subnet = Optional.empty();
        private Versions versions = Versions.DEFAULT;
        private Set<Agent> named = Set.of();
        private int raftMultiplier = 1;
        private Optional<AgentBehaviour> like = Optional.empty();
        private Set<Driver> drivers = EnumSet.allOf(Driver.class);
        private final List<ConfigurationFile> files = new ArrayList<>();
        private final List<NodeVersion> nodeVersions = new ArrayList<>();
        /** Applied last, because they may name nodes. */
        private final List<UnaryOperator<Topology>> versionChanges = new ArrayList<>();

        private Builder() {}

        private Builder(Topology topology) {
            nodes = new NodeDraft(topology.nodes());
            consul = topology.hasConsul();
            nomad = topology.hasNomad();
            acl = topology.acl();
            plainApi = topology.plainApi();
            offline = topology.offline();
            allow.addAll(topology.allow());
            connect = topology.connect();
            vault = topology.vault();
            clientDisks = topology.clientDisks();
            vaultVersion = topology.vaultVersion();
            name = topology.name();
            datacenter = topology.datacenter();
            region = topology.region();
            subnet = topology.subnet();
            versions = topology.versions();
            named = topology.named();
            raftMultiplier = topology.raftMultiplier();
            drivers = topology.drivers();
            like = topology.like();
            files.addAll(topology.configuration());
            nodeVersions.addAll(topology.nodeVersions());
        }

        /** Gives the agents the behaviour that another topology has from your files. Does nothing if it has none. */
        public Builder like(Topology other) {
            if (other.like().isPresent()) {
                like = other.like();
                raftMultiplier = other.raftMultiplier();
            }
            return this;
        }

        /** The cluster's name: a DNS label of at most 40 characters. */
        public Builder name(String value) {
            ValueRules.requireLabel("name", value, ValueRules.LONGEST_NAME);
            name = value;
            return this;
        }

        /** The datacenter of Consul and Nomad: a DNS label. */
        public Builder datacenter(String value) {
            ValueRules.requireLabel("datacenter", value, ValueRules.LONGEST_LABEL);
            datacenter = value;
            return this;
        }

        /** The region of Nomad: a DNS label. */
        public Builder region(String value) {
            ValueRules.requireLabel("region", value, ValueRules.LONGEST_LABEL);
            region = value;
            return this;
        }

        /** The network of the nodes; without it the provisioner chooses a free one. */
        public Builder subnet(Subnet value) {
            subnet = Optional.of(requireNonNull(value, "subnet"));
            return this;
        }

        /** Replaces all nodes by those of a layout. Groups and numbers of nodes that are given later come on top, or replace those of nine. */
        public Builder layout(Layout value) {
            nodes.layout(value);
            return this;
        }

        /** Adds a group of nodes. A cluster with groups does not get the default nine nodes, only those that are stated. */
        public Builder group(NodeGroup value) {
            nodes.add(value.nodes());
            return this;
        }

        /** Replaces all nodes by these. */
        public Builder nodes(List<NodeSpec> values) {
            nodes.clear();
            nodes.add(values);
            return this;
        }

        /** Whether the cluster has Consul. Without it no node runs a Consul agent, and nodes that were only Consul servers are left out. */
        public Builder consul(boolean value) {
            consul = value;
            return this;
        }

        /** Whether the cluster has Nomad. Without it only the Consul servers are left: three by default, and one in the layout {@code single}. */
        public Builder nomad(boolean value) {
            nomad = value;
            return this;
        }

        /** Whether Consul and Nomad deny everything that no token allows. The cluster's clients then use the operator's tokens. */
        public Builder acl(boolean value) {
            acl = value;
            return this;
        }

        /** Whether tasks can also call Consul on port 8500 and Nomad on port 4646 in plain HTTP. */
        public Builder plainApi(boolean value) {
            plainApi = value;
            return this;
        }

        /** Whether the nodes and their tasks reach nothing but each other, and look up no name outside. The host still reaches them. */
        public Builder offline(boolean value) {
            offline = value;
            return this;
        }

        /**
         * Lets tasks reach these hosts, besides their cluster. Each is an IPv4 address, a network such as {@code 192.0.2.0/24}, or a name, which
         * covers the names below it. {@code all} allows every host. It has no effect on a cluster that is {@linkplain #offline offline}.
         *
         * @throws TopologyException if one is none of these
         */
        public Builder allow(String... hosts) {
            allow.addAll(TopologyRules.allowList(List.of(hosts)));
            return this;
        }

        /** Whether Consul's service mesh is on, so that jobs can have sidecars and gateways. Needs Consul. */
        public Builder connect(boolean value) {
            connect = value;
            return this;
        }

        /** Whether the cluster has a Vault server, from which tasks get tokens. */
        public Builder vault(boolean value) {
            vault = value;
            return this;
        }

        /** The version of Vault. It does not add Vault to the cluster. */
        public Builder vaultVersion(String version) {
            Versions.requireVersion("vault", version);
            vaultVersion = version;
            return this;
        }

        /** Whether each Nomad client keeps its allocations on a disk of 20 GB, which a fault can fill. Needs the kernel's loop devices. */
        public Builder clientDisks(boolean value) {
            clientDisks = value;
            return this;
        }

        /** Lets the provisioner choose a free network. */
        public Builder anySubnet() {
            subnet = Optional.empty();
            return this;
        }

        /** The number of nodes that are only Consul servers: 1, 3 or 5. */
        public Builder consulServers(int count) {
            return count(Role.CONSUL_SERVER, count);
        }

        /** The number of nodes that are only Nomad servers: 1, 3 or 5. */
        public Builder nomadServers(int count) {
            return count(Role.NOMAD_SERVER, count);
        }

        /** The number of nodes that are only Nomad clients, outside of groups: 0 to 50. */
        public Builder nomadClients(int count) {
            return count(Role.NOMAD_CLIENT, count);
        }

        /** Names the nodes of a role {@code prefix-0}, {@code prefix-1} and so on; a DNS label of at most 40 characters. */
        public Builder namePrefix(Role role, String prefix) {
            nodes.namePrefix(role, prefix);
            return this;
        }

        /** The versions of the agents on all nodes. */
        public Builder versions(Versions value) {
            versions = requireNonNull(value, "versions");
            named = Set.of(Agent.values());
            nodeVersions.clear();
            versionChanges.clear();
            return this;
        }

        /**
         * The version of one agent; if called again for the same nodes, the last call wins.
         *
         * @param version {@code VERSION} for all nodes, {@code ROLE=VERSION} for those of a role, or {@code NODE=VERSION}
         */
        public Builder version(Agent agent, String version) {
            Versions.requireVersion(agent, version.substring(version.indexOf('=') + 1));
            versionChanges.add(topology -> topology.withVersion(agent, version));
            return this;
        }

        /** The factor for Raft's time-outs: 1 (fastest) to 10. */
        public Builder raftMultiplier(int value) {
            TopologyRules.requireRaftMultiplier(value);
            raftMultiplier = value;
            like = like.map(profiles -> profiles.withRaftMultiplier(value));
            return this;
        }

        /** The task drivers of the Nomad clients; at least one. */
        public Builder drivers(Set<Driver> value) {
            ValueRules.requireDrivers(value);
            drivers = EnumSet.copyOf(value);
            return this;
        }

        public Builder drivers(Driver... values) {
            return drivers(Set.copyOf(Arrays.asList(values)));
        }

        /** Adds your own configuration files; if two files set the same key, the later file wins. */
        public Builder configuration(ConfigurationFile... values) {
            files.addAll(List.of(values));
            return this;
        }

        /**
         * Builds the topology. The builder can be used again.
         *
         * @throws TopologyException if the number of servers is wrong, two nodes have the same name, or the subnet is too small
         */
        public Topology build() {
            if (!consul && !nomad) {
                throw new TopologyException("nomad", "Consul, Nomad or both", "neither")
                        .saying("this leaves out both Consul and Nomad, so there would be no node. Keep one of them.");
            }
            List<NodeSpec> nodes = this.nodes.build(consul, nomad, like);
            if (nomad && nodes.stream().noneMatch(node -> node.runs(Agent.NOMAD))) {
                // A file that has forgotten Nomad's servers does not mean Consul alone.
                TopologyRules.requireCount(Role.NOMAD_SERVER, 0);
            }
            Topology topology = new Topology(
                    name,
                    datacenter,
                    region,
                    subnet,
                    nodes,
                    versions,
                    named,
                    raftMultiplier,
                    drivers,
                    files,
                    nodeVersions,
                    acl,
                    plainApi,
                    offline,
                    allow,
                    connect,
                    vault,
                    vaultVersion,
                    clientDisks,
                    List.of(),
                    like);
            for (UnaryOperator<Topology> change : versionChanges) {
                topology = change.apply(topology);
            }
            return topology;
        }

        private Builder count(Role role, int count) {
            TopologyRules.requireCount(role, count);
            if (like.isPresent()) {
                // The number overrides the one that was derived from the agents' files.
                nodes.remove(role);
            }
            nodes.count(role, count);
            return this;
        }
    }
}
