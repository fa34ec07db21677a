package io.nonet.topology.internal;

import io.nonet.topology.Link;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import io.nonet.topology.internal.Component.Peers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * All TCP routes (links) of a topology: between its nodes, and from the host to them. Each has the port on which Toxiproxy listens for it.
 * Immutable.
 *
 * <p>Consul's RPC goes from every node to the Consul servers and its gossip between all nodes. Nomad's RPC goes from
 * its servers and clients to its servers, its gossip between its servers, and its HTTPS between its clients. The host
 * connects to the HTTPS of every agent. With Vault, the host and every Nomad agent connect to that, too.
 */
public final class LinkTable {
    /** Below Linux's ephemeral ports, but in Nomad's range of dynamic ports, so clients must reserve these. */
    private static final int FIRST_LISTEN_PORT = 20_000;

    private final Map<NodeSpec, List<ListenedLink>> byNode = new LinkedHashMap<>();

    private LinkTable(Topology topology) {
        // A link that keeps its port keeps its connections, when other nodes come and go.
        for (List<NodeSpec> earlier : topology.earlierNodes()) {
            follow(topology.withNodes(earlier));
        }
        follow(topology);
    }

    private void follow(Topology topology) {
        Map<NodeSpec, List<ListenedLink>> before = Map.copyOf(byNode);
        byNode.clear();
        topology.nodes()
                .forEach(node ->
                        byNode.put(node, withPorts(linksAt(node, topology), before.getOrDefault(node, List.of()))));
    }

    /** Links that were there before keep their ports, and the others get the lowest that were free. */
    private static List<ListenedLink> withPorts(List<Link> links, List<ListenedLink> before) {
        Map<Link, Integer> known =
                before.stream().collect(Collectors.toMap(ListenedLink::link, ListenedLink::listenPort));
        Iterator<Integer> free = IntStream.iterate(FIRST_LISTEN_PORT, port -> port + 1)
                .filter(port -> !known.containsValue(port))
                .iterator();
        return links.stream()
                .map(link -> new ListenedLink(link, known.containsKey(link) ? known.get(link) : free.next()))
                .sorted(Comparator.comparingInt(ListenedLink::listenPort))
                .toList();
    }

    /** The links of a topology; the same topology always gives the same order and the same ports. */
    public static LinkTable of(Topology topology) {
        return new LinkTable(topology);
    }

    /**
     * The links that go through a node's Toxiproxy: first those that the node opens, then those that the host opens to it.
     * Their listen ports are numbered from 20000. Those to nodes that were added later take the free ones.
     *
     * @throws TopologyException if the node is not in the topology
     */
    public List<ListenedLink> at(NodeSpec node) {
        List<ListenedLink> links = byNode.get(node);
        if (links == null) {
            List<String> known = byNode.keySet().stream().map(NodeSpec::name).toList();
            throw new TopologyException(
                    "links of a node", "one of the nodes " + String.join(", ", known), "\"" + node.name() + "\"");
        }
        return links;
    }

    /** All links, grouped by the node whose Toxiproxy they go through. */
    public List<ListenedLink> all() {
        return byNode.values().stream().flatMap(List::stream).toList();
    }

    private static List<Link> linksAt(NodeSpec from, Topology topology) {
        List<Link> links = new ArrayList<>();
        for (Peers peers : Components.collect(topology, from, component -> component.links(topology).stream())) {
            peers.nodes().stream()
                    .filter(to -> !to.equals(from))
                    .forEach(to -> links.add(new Link(from.name(), to, peers.port())));
        }
        Components.apis(topology, from).forEach(port -> links.add(new Link(Link.HOST, from, port)));
        return links;
    }
}
