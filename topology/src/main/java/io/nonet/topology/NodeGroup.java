package io.nonet.topology;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Describes nodes that are alike, for {@link Topology.Builder#group}. They are named {@code name-0}, {@code name-1} and so on.
 *
 * <p>Example: {@code NodeGroup.named("edge").count(2).runs(Role.NOMAD_CLIENT).datacenter("east").meta("rack", "a")}.
 *
 * <p>All methods after {@code runs} are for Nomad clients; {@link ClientSettings} explains them. Each method checks its value at once, and
 * throws a {@link TopologyException}. Not thread-safe.
 */
public final class NodeGroup {
    private final String name;
    private OptionalInt count = OptionalInt.empty();
    private List<String> names = List.of();
    private List<String> runs = List.of();
    private Optional<String> datacenter = Optional.empty();
    private Optional<String> nodeClass = Optional.empty();
    private Optional<String> pool = Optional.empty();
    private final Map<String, String> meta = new TreeMap<>();
    private Set<Driver> drivers = Set.of();
    private final List<HostVolume> hostVolumes = new ArrayList<>();
    private final List<String> hostNetworks = new ArrayList<>();
    private OptionalInt cpu = OptionalInt.empty();
    private OptionalInt memory = OptionalInt.empty();
    private boolean privileged;
    private final List<String> capabilities = new ArrayList<>();

    private NodeGroup(String name) {
        this.name = name;
    }

    /** A group of one node. The name is a DNS label of at most 40 characters. */
    public static NodeGroup named(String name) {
        ValueRules.requireLabel("groups", name, ValueRules.LONGEST_NAME);
        return new NodeGroup(name);
    }

    /** The number of nodes: 1 to 50. */
    public NodeGroup count(int value) {
        ValueRules.requireRange("count", value, 1, ValueRules.MOST_CLIENTS);
        count = OptionalInt.of(value);
        return this;
    }

    /** The names of the nodes, in place of numbered ones: 1 to 50 DNS labels. They also set the number of nodes. */
    public NodeGroup names(List<String> values) {
        ValueRules.requireRange("names", values.size(), 1, ValueRules.MOST_CLIENTS);
        values.forEach(value -> ValueRules.requireLabel("names", value, ValueRules.LONGEST_LABEL));
        names = List.copyOf(values);
        return this;
    }

    /** The roles that each node has. In a cluster with Consul, every node also runs a Consul agent. */
    public NodeGroup runs(Role... roles) {
        return runs(Stream.of(roles).map(Role::label).toList());
    }

    /** What each node runs, by the names of a topology file. */
    public NodeGroup runs(List<String> components) {
        NodeSpec.requireRunnable(components);
        runs = List.copyOf(components);
        return this;
    }

    /** Nomad's datacenter. Consul's is the topology's on all nodes. */
    public NodeGroup datacenter(String value) {
        datacenter = Optional.of(value);
        return checked();
    }

    public NodeGroup nodeClass(String value) {
        nodeClass = Optional.of(value);
        return checked();
    }

    /** The node pool; needs Nomad 1.6 or later. */
    public NodeGroup pool(String value) {
        pool = Optional.of(value);
        return checked();
    }

    public NodeGroup meta(String key, String value) {
        meta.put(key, value);
        return checked();
    }

    /** At least one; they replace the topology's. */
    public NodeGroup drivers(Driver... values) {
        drivers = Set.copyOf(List.of(values));
        ValueRules.requireDrivers(drivers);
        return checked();
    }

    /** Adds a volume that tasks may write to, with its path on the nodes. */
    public NodeGroup hostVolume(String volume, String path) {
        return hostVolume(new HostVolume(volume, path, false));
    }

    public NodeGroup hostVolume(HostVolume volume) {
        hostVolumes.add(volume);
        return checked();
    }

    public NodeGroup hostNetwork(String network) {
        hostNetworks.add(network);
        return checked();
    }

    public NodeGroup cpu(int megahertz) {
        cpu = OptionalInt.of(megahertz);
        return checked();
    }

    public NodeGroup memory(int megabytes) {
        memory = OptionalInt.of(megabytes);
        return checked();
    }

    /** Allows privileged Docker tasks. In containers they have all rights over the host's kernel. */
    public NodeGroup privileged(boolean value) {
        privileged = value;
        return checked();
    }

    /** Allows tasks one more Linux capability. In containers it applies to the host's kernel. */
    public NodeGroup capability(String capability) {
        capabilities.add(capability);
        return checked();
    }

    private NodeGroup checked() {
        var _ = settings();
        return this;
    }

    private ClientSettings settings() {
        return new ClientSettings(
                datacenter,
                nodeClass,
                pool,
                meta,
                drivers,
                hostVolumes,
                hostNetworks,
                cpu,
                memory,
                privileged,
                capabilities);
    }

    /**
     * The nodes as they are in a cluster with Consul.
     *
     * @throws TopologyException if they run nothing, or have settings for tasks and are no Nomad clients
     */
    public List<NodeSpec> nodes() {
        int size = count.orElse(Math.max(1, names.size()));
        if (!names.isEmpty() && names.size() != size) {
            throw new TopologyException("count", names.size() + ", the number of names", String.valueOf(size));
        }
        return IntStream.range(0, size)
                .mapToObj(number -> new NodeSpec(
                        names.isEmpty() ? name + "-" + number : names.get(number),
                        NodeSpec.withConsul(runs),
                        settings()))
                .toList();
    }
}
