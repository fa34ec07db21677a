package io.nonet.topology;

import static java.util.Objects.requireNonNull;

import io.nonet.topology.internal.AgentProfiles;
import io.nonet.topology.internal.AllowList;
import io.nonet.topology.internal.ComponentNames;
import io.nonet.topology.internal.DerivedCluster;
import io.nonet.topology.internal.FolderMessages;
import io.nonet.topology.internal.TopologyRules;
import io.nonet.topology.internal.template.AgentTexts;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Builds a {@link Topology}, starting from the default cluster of nine nodes.
 *
 * <p>Each method checks its value at once; {@link #build()} checks that the values fit together. Both throw a
 * {@link TopologyException} that names the key of a topology file. Not thread-safe.
 */
public final class TopologyBuilder {
    private static final String NODE_NAMES = "node-names.";
    private static final int USUAL_COUNT = 3;

    private final Map<Role, String> prefixes = new EnumMap<>(Role.class);
    /** The nodes that have one role and no settings, for the roles whose number was stated. */
    private final Map<Role, List<String>> names = new EnumMap<>(Role.class);
    /** All other nodes. */
    private final List<NodeSpec> grouped = new ArrayList<>();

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
    private Optional<AgentProfiles> like = Optional.empty();
    private Set<Driver> drivers = EnumSet.allOf(Driver.class);
    private final List<ConfigurationFile> files = new ArrayList<>();
    private final List<NodeVersion> nodeVersions = new ArrayList<>();
    /** Applied last, because they may name nodes. */
    private final List<UnaryOperator<Topology>> versionChanges = new ArrayList<>();

    TopologyBuilder() {
        for (Role role : Role.values()) {
            prefixes.put(role, defaultPrefix(role));
        }
    }

    TopologyBuilder(Topology topology) {
        for (Role role : Role.values()) {
            List<String> nodeNames = topology.nodes(role).stream()
                    .filter(TopologyBuilder::isPlain)
                    .map(NodeSpec::name)
                    .toList();
            names.put(role, nodeNames);
            prefixes.put(
                    role,
                    nodeNames.isEmpty() ? defaultPrefix(role) : nodeNames.get(0).replaceFirst("-[0-9]+$", ""));
        }
        topology.nodes().stream().filter(node -> !isPlain(node)).forEach(grouped::add);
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
        named = topology.parts.named();
        raftMultiplier = topology.raftMultiplier();
        drivers = topology.drivers();
        like = TopologyParts.of(topology).like();
        files.addAll(topology.configuration());
        nodeVersions.addAll(topology.nodeVersions());
    }

    /**
     * Makes the cluster like yours, from the files of your agents. They replace the nodes, datacenter, region, drivers, ACLs, Connect and
     * Vault so far, and later calls override those. The agents get your behaviour, and else the vendor's defaults. No address or secret of
     * the files is kept.
     *
     * @param folder their folder's name, for messages and reports
     * @param texts the files, by their paths below that folder, such as {@code edge/nomad.d/client.hcl}
     */
    public TopologyBuilder like(String folder, Map<String, String> texts) {
        return like(folder, texts, List.of());
    }

    /**
     * Works like the overload above, but with values for the templates among the files. They win over those that the files have.
     *
     * @param values each is {@code NAME=VALUE}, or {@code KIND:NAME=VALUE} for one kind of machine, such as {@code server:is_server=true}
     */
    public TopologyBuilder like(String folder, Map<String, String> texts, List<String> values) {
        FolderMessages remarks = new FolderMessages();
        DerivedCluster derived = DerivedCluster.of(folder, AgentTexts.in(texts, values, remarks), remarks);
        like = Optional.of(derived.profiles());
        raftMultiplier = derived.raftMultiplier();
        return nodes(derived.nodes())
                .consul(derived.nodes().get(0).runs(Agent.CONSUL))
                .datacenter(derived.datacenter())
                .region(derived.region())
                .drivers(derived.drivers())
                .acl(derived.acl())
                .connect(derived.connect())
                .vault(derived.vault());
    }

    /** Gives the agents the behaviour that another topology has from your files. Does nothing if it has none. */
    public TopologyBuilder like(Topology other) {
        if (TopologyParts.of(other).like().isPresent()) {
            like = TopologyParts.of(other).like();
            raftMultiplier = other.raftMultiplier();
        }
        return this;
    }

    /** The cluster's name: a DNS label of at most 40 characters. */
    public TopologyBuilder name(String value) {
        TopologyRules.requireLabel("name", value, TopologyRules.LONGEST_NAME);
        name = value;
        return this;
    }

    /** The datacenter of Consul and Nomad: a DNS label. */
    public TopologyBuilder datacenter(String value) {
        TopologyRules.requireLabel("datacenter", value, TopologyRules.LONGEST_LABEL);
        datacenter = value;
        return this;
    }

    /** The region of Nomad: a DNS label. */
    public TopologyBuilder region(String value) {
        TopologyRules.requireLabel("region", value, TopologyRules.LONGEST_LABEL);
        region = value;
        return this;
    }

    /** The network of the nodes; without it the provisioner chooses a free one. */
    public TopologyBuilder subnet(Subnet value) {
        subnet = Optional.of(requireNonNull(value, "subnet"));
        return this;
    }

    /** Replaces all nodes by those of a layout. Groups and numbers of nodes that are given later come on top, or replace those of nine. */
    public TopologyBuilder layout(Layout value) {
        names.clear();
        grouped.clear();
        if (value == Layout.NINE) {
            return consulServers(USUAL_COUNT).nomadServers(USUAL_COUNT).nomadClients(USUAL_COUNT);
        }
        return group(NodeGroup.named("node")
                .count(value == Layout.THREE ? USUAL_COUNT : 1)
                .runs(Role.values()));
    }

    /** Adds a group of nodes. A cluster with groups does not get the default nine nodes, only those that are stated. */
    public TopologyBuilder group(NodeGroup value) {
        grouped.addAll(value.nodes());
        return this;
    }

    /** Replaces all nodes by these. */
    public TopologyBuilder nodes(List<NodeSpec> values) {
        names.clear();
        grouped.clear();
        grouped.addAll(values);
        return this;
    }

    /** Whether the cluster has Consul. Without it no node runs a Consul agent, and nodes that were only Consul servers are left out. */
    public TopologyBuilder consul(boolean value) {
        consul = value;
        return this;
    }

    /** Whether the cluster has Nomad. Without it only the Consul servers are left: three by default, and one in the layout {@code single}. */
    public TopologyBuilder nomad(boolean value) {
        nomad = value;
        return this;
    }

    /** Whether Consul and Nomad deny everything that no token allows. The cluster's clients then use the operator's tokens. */
    public TopologyBuilder acl(boolean value) {
        acl = value;
        return this;
    }

    /** Whether tasks can also call Consul on port 8500 and Nomad on port 4646 in plain HTTP. */
    public TopologyBuilder plainApi(boolean value) {
        plainApi = value;
        return this;
    }

    /** Whether the nodes and their tasks reach nothing but each other, and look up no name outside. The host still reaches them. */
    public TopologyBuilder offline(boolean value) {
        offline = value;
        return this;
    }

    /**
     * Lets tasks reach these hosts, besides their cluster. Each is an IPv4 address, a network such as {@code 192.0.2.0/24}, or a name, which
     * covers the names below it. {@code all} allows every host. It has no effect on a cluster that is {@linkplain #offline offline}.
     *
     * @throws TopologyException if one is none of these
     */
    public TopologyBuilder allow(String... hosts) {
        allow.addAll(AllowList.of(List.of(hosts)));
        return this;
    }

    /** Whether Consul's service mesh is on, so that jobs can have sidecars and gateways. Needs Consul. */
    public TopologyBuilder connect(boolean value) {
        connect = value;
        return this;
    }

    /** Whether the cluster has a Vault server, from which tasks get tokens. */
    public TopologyBuilder vault(boolean value) {
        vault = value;
        return this;
    }

    /** The version of Vault. It does not add Vault to the cluster. */
    public TopologyBuilder vaultVersion(String version) {
        Versions.requireVersion("vault", version);
        vaultVersion = version;
        return this;
    }

    /** Whether each Nomad client keeps its allocations on a disk of 20 GB, which a fault can fill. Needs the kernel's loop devices. */
    public TopologyBuilder clientDisks(boolean value) {
        clientDisks = value;
        return this;
    }

    /** Lets the provisioner choose a free network. */
    public TopologyBuilder anySubnet() {
        subnet = Optional.empty();
        return this;
    }

    /** The number of nodes that are only Consul servers: 1, 3 or 5. */
    public TopologyBuilder consulServers(int count) {
        return count(Role.CONSUL_SERVER, count);
    }

    /** The number of nodes that are only Nomad servers: 1, 3 or 5. */
    public TopologyBuilder nomadServers(int count) {
        return count(Role.NOMAD_SERVER, count);
    }

    /** The number of nodes that are only Nomad clients, outside of groups: 0 to 50. */
    public TopologyBuilder nomadClients(int count) {
        return count(Role.NOMAD_CLIENT, count);
    }

    /** Names the nodes of a role {@code prefix-0}, {@code prefix-1} and so on; a DNS label of at most 40 characters. */
    public TopologyBuilder namePrefix(Role role, String prefix) {
        TopologyRules.requireLabel(NODE_NAMES + role.label(), prefix, TopologyRules.LONGEST_NAME);
        prefixes.put(role, prefix);
        names.computeIfPresent(role, (_, old) -> numbered(role, old.size()));
        return this;
    }

    /** The versions of the agents on all nodes. */
    public TopologyBuilder versions(Versions value) {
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
    public TopologyBuilder version(Agent agent, String version) {
        Versions.requireVersion(agent, version.substring(version.indexOf('=') + 1));
        versionChanges.add(topology -> topology.withVersion(agent, version));
        return this;
    }

    /** The factor for Raft's time-outs: 1 (fastest) to 10. */
    public TopologyBuilder raftMultiplier(int value) {
        TopologyParts.requireRaftMultiplier(value);
        raftMultiplier = value;
        like = like.map(profiles -> profiles.withRaftMultiplier(value));
        return this;
    }

    /** The task drivers of the Nomad clients; at least one. */
    public TopologyBuilder drivers(Set<Driver> value) {
        TopologyRules.requireDrivers(value);
        drivers = EnumSet.copyOf(value);
        return this;
    }

    public TopologyBuilder drivers(Driver... values) {
        return drivers(Set.copyOf(Arrays.asList(values)));
    }

    /** Adds your own configuration files; if two files set the same key, the later file wins. */
    public TopologyBuilder configuration(ConfigurationFile... values) {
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
        requireDistinctPrefixes();
        List<NodeSpec> nodes = nodes();
        if (nomad && nodes.stream().noneMatch(node -> node.runs(Agent.NOMAD))) {
            // A file that has forgotten Nomad's servers does not mean Consul alone.
            TopologyParts.requireCount(Role.NOMAD_SERVER, 0);
        }
        Topology topology = new TopologyParts(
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
                        like)
                .toTopology();
        for (UnaryOperator<Topology> change : versionChanges) {
            topology = change.apply(topology);
        }
        return topology;
    }

    /** Servers come first, so that they elect their leaders while the other machines are created. */
    private List<NodeSpec> nodes() {
        Stream<NodeSpec> plain =
                Stream.of(Role.values()).flatMap(role -> namesOf(role).stream().map(node -> new NodeSpec(node, role)));
        List<NodeSpec> stated = Stream.concat(plain, grouped.stream()).toList();
        return like.map(profiles -> profiles.adopt(stated)).orElse(stated).stream()
                .filter(node -> consul || node.runs(Agent.NOMAD))
                .filter(node -> nomad || node.is(Role.CONSUL_SERVER))
                .map(node -> nomad ? node : new NodeSpec(node.name(), Role.CONSUL_SERVER))
                .map(node -> new NodeSpec(
                        node.name(), consul ? NodeSpec.withConsul(node.runs()) : withoutConsul(node), node.client()))
                .sorted(Comparator.comparing((NodeSpec node) -> node.roles().get(0))
                        .thenComparing(node -> !isPlain(node)))
                .toList();
    }

    private static List<String> withoutConsul(NodeSpec node) {
        return node.runs().stream()
                .filter(name -> !name.equals(Role.CONSUL_SERVER.label()) && !name.equals(ComponentNames.CONSUL_CLIENT))
                .toList();
    }

    private static boolean isPlain(NodeSpec node) {
        return node.client().equals(ClientSettings.DEFAULT)
                && node.runs().stream()
                                .filter(name -> !name.equals(ComponentNames.CONSUL_CLIENT))
                                .count()
                        == 1;
    }

    private TopologyBuilder count(Role role, int count) {
        TopologyParts.requireCount(role, count);
        if (like.isPresent()) {
            // The number overrides the derived one.
            grouped.removeIf(node -> node.roles().equals(List.of(role)));
            grouped.replaceAll(node -> new NodeSpec(
                    node.name(),
                    node.runs().stream()
                            .filter(runs -> !runs.equals(role.label()))
                            .toList(),
                    role == Role.NOMAD_CLIENT ? ClientSettings.DEFAULT : node.client()));
        }
        names.put(role, numbered(role, count));
        return this;
    }

    private List<String> numbered(Role role, int count) {
        String prefix = requireNonNull(prefixes.get(role));
        return IntStream.range(0, count).mapToObj(i -> prefix + "-" + i).toList();
    }

    /** If two roles clash, the exception names the later one, unless that has its default prefix: then it names the other. */
    private void requireDistinctPrefixes() {
        for (Role role : List.of(Role.NOMAD_CLIENT, Role.NOMAD_SERVER, Role.CONSUL_SERVER)) {
            for (Role other : Role.values()) {
                boolean clash = role != other && !Collections.disjoint(namesOf(role), namesOf(other));
                String prefix = requireNonNull(prefixes.get(role));
                if (clash && !prefix.equals(defaultPrefix(role))) {
                    throw new TopologyException(
                            NODE_NAMES + role.label(),
                            "a prefix that differs from that of " + other.label(),
                            prefix + " for both");
                }
            }
        }
    }

    private List<String> namesOf(Role role) {
        return names.getOrDefault(role, numbered(role, grouped.isEmpty() ? USUAL_COUNT : 0));
    }

    private static String defaultPrefix(Role role) {
        return role == Role.CONSUL_SERVER ? "consul" : role.label();
    }
}
