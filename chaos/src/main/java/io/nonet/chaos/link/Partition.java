package io.nonet.chaos.link;

import static java.util.Objects.requireNonNull;

import io.nonet.topology.Link;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * The directions in which a network fault affects traffic between nodes, or between the {@link Link#HOST host} and nodes. The kinds of
 * partitions are those of Jepsen's nemesis.
 *
 * <p>Example: {@code Partition.split(List.of(List.of("consul-0"), List.of("consul-1", "consul-2")))}.
 *
 * @param description such as {@code consul-0 | consul-1,consul-2}
 * @param ways the affected directions; never empty
 */
public record Partition(String description, Set<Way> ways) {
    private static final String RULE = "partition";

    public Partition {
        requireNonNull(description, "description");
        Set<Way> sorted = new TreeSet<>(Comparator.comparing(Way::from).thenComparing(Way::to));
        sorted.addAll(ways);
        ways = Collections.unmodifiableSet(sorted);
        if (ways.isEmpty()) {
            throw new TopologyException(RULE, "at least one link between two nodes", "none");
        }
    }

    /**
     * Separates all sides from each other, in both directions.
     *
     * @throws TopologyException if there are fewer than two sides, a side is empty, or a node is on two of them
     */
    @SuppressWarnings("ReferenceEquality") // Each side is one object, whatever its type.
    public static Partition split(List<? extends Collection<String>> sides) {
        check(sides);
        Stream<Way> ways = sides.stream()
                .flatMap(one -> sides.stream().filter(other -> other != one).flatMap(other -> ways(one, other)));
        return new Partition(join(sides, " | "), ways.collect(Collectors.toSet()));
    }

    /** Separates two sides from each other, in both directions. */
    public static Partition split(List<NodeSpec> some, List<NodeSpec> others) {
        return split(List.of(names(some), names(others)));
    }

    /**
     * Affects only what the first nodes send to the second ones.
     *
     * @throws TopologyException if a side is empty, or a node is on both
     */
    public static Partition oneWay(Collection<String> from, Collection<String> to) {
        check(List.of(from, to));
        return new Partition(join(List.of(from, to), " > "), ways(from, to).collect(Collectors.toSet()));
    }

    public static Partition oneWay(Iterable<NodeSpec> from, Iterable<NodeSpec> to) {
        return oneWay(names(from), names(to));
    }

    /**
     * Affects single directions by name, such as {@code consul-0>consul-1} for what {@code consul-0} sends to {@code consul-1}.
     *
     * @throws TopologyException if a name is invalid, or there are no names
     */
    public static Partition links(Collection<String> names) {
        return new Partition(
                String.join(", ", names), names.stream().map(Way::parse).collect(Collectors.toSet()));
    }

    /** Isolates the agents of one node from all others. Requests to its tasks still get through. */
    public static Partition isolate(Topology topology, String node) {
        List<String> all = topology.nodes().stream().map(NodeSpec::name).toList();
        return split(List.of(List.of(topology.node(node).name()), others(all, node)));
    }

    public static Partition isolate(Topology topology, NodeSpec node) {
        return isolate(topology, node.name());
    }

    /** Separates the first half of these nodes from the second half, which is larger if their number is odd. */
    public static Partition halves(List<String> nodes) {
        int middle = nodes.size() / 2;
        return split(List.of(nodes.subList(0, middle), nodes.subList(middle, nodes.size())));
    }

    public static Partition halves(Iterable<NodeSpec> nodes) {
        return halves(names(nodes));
    }

    /**
     * Separates a minority of these nodes from the smallest majority. The minority is the first two of five, or the first one of four.
     *
     * @throws TopologyException if there are fewer than three nodes, because the minority would be empty
     */
    public static Partition majority(List<String> nodes) {
        if (nodes.size() < 3) {
            throw new TopologyException(
                    RULE, "at least three nodes for a majority and others", String.join(",", nodes));
        }
        int minority = (nodes.size() - 1) / 2;
        return split(List.of(nodes.subList(0, minority), nodes.subList(minority, nodes.size())));
    }

    public static Partition majority(Iterable<NodeSpec> nodes) {
        return majority(names(nodes));
    }

    /**
     * Separates two halves that can both still reach one node, the bridge.
     *
     * @param nodes all nodes, including the bridge
     * @throws TopologyException if the bridge is not one of them, or there are too few nodes for two halves
     */
    public static Partition bridge(List<String> nodes, String bridge) {
        if (!nodes.contains(bridge)) {
            throw new TopologyException(RULE, "a bridge that is one of " + String.join(",", nodes), bridge);
        }
        Partition halves = halves(others(nodes, bridge));
        return new Partition(halves.description() + ", bridge " + bridge, halves.ways());
    }

    public static Partition bridge(List<NodeSpec> nodes, NodeSpec bridge) {
        return bridge(names(nodes), bridge.name());
    }

    /**
     * Lets each node receive only from the smallest majority, a different one for each node: itself and the next nodes in this order, which
     * is a ring. This is Jepsen's majorities ring. With an odd number of nodes, only one of any two nodes receives what the other sends, so
     * no request between two nodes is ever answered.
     *
     * @throws TopologyException if there are fewer than three nodes
     */
    public static Partition ring(List<String> nodes) {
        if (nodes.size() < 3) {
            throw new TopologyException(RULE, "at least three nodes for a ring", String.join(",", nodes));
        }
        check(nodes.stream().map(List::of).toList());
        int neighbours = nodes.size() / 2;
        Set<Way> ways = new HashSet<>();
        for (int i = 0; i < nodes.size(); i++) {
            for (int distance = neighbours + 1; distance < nodes.size(); distance++) {
                ways.add(new Way(nodes.get((i + distance) % nodes.size()), nodes.get(i)));
            }
        }
        return new Partition("ring of " + String.join(",", nodes), ways);
    }

    public static Partition ring(Iterable<NodeSpec> nodes) {
        return ring(names(nodes));
    }

    /** Whether it affects what a link's connecting node sends. */
    public boolean hitsRequests(Link link) {
        return ways.contains(new Way(link.from(), link.to().name()));
    }

    /** Whether it affects what a link's connecting node receives. */
    public boolean hitsAnswers(Link link) {
        return ways.contains(new Way(link.to().name(), link.from()));
    }

    /** The directions without those from and to the host, which exchanges no datagrams with agents. */
    public Set<Way> waysBetweenNodes() {
        return ways.stream()
                .filter(way -> !way.from().equals(Link.HOST) && !way.to().equals(Link.HOST))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private static Stream<Way> ways(Collection<String> from, Collection<String> to) {
        return from.stream().flatMap(sender -> to.stream().map(receiver -> new Way(sender, receiver)));
    }

    private static void check(List<? extends Collection<String>> sides) {
        if (sides.size() < 2) {
            throw new TopologyException(RULE, "at least two sides", join(sides, " | "));
        }
        Set<String> seen = new TreeSet<>();
        for (Collection<String> side : sides) {
            if (side.isEmpty()) {
                throw new TopologyException(RULE, "at least one node on each side", "an empty side");
            }
            for (String node : side) {
                if (!seen.add(node)) {
                    throw new TopologyException(RULE, "every node once, on one side", node + " twice");
                }
            }
        }
    }

    private static List<String> others(List<String> nodes, String excluded) {
        return nodes.stream().filter(node -> !node.equals(excluded)).toList();
    }

    private static String join(List<? extends Collection<String>> sides, String separator) {
        return sides.stream().map(side -> String.join(",", side)).collect(Collectors.joining(separator));
    }

    private static List<String> names(Iterable<NodeSpec> nodes) {
        return StreamSupport.stream(nodes.spliterator(), false)
                .map(NodeSpec::name)
                .toList();
    }
}
