package io.nonet.topology.internal;

import static java.util.Objects.requireNonNull;

import io.nonet.topology.NodeSpec;
import io.nonet.topology.Subnet;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The IPv4 address of every node, such as {@code 10.83.7.11} for {@code consul-0}.
 *
 * @param subnet the network that holds all addresses
 * @param byNode IPv4 address by node name, in the order of the nodes
 */
public record Addresses(Subnet subnet, Map<String, String> byNode) {

    /** @throws TopologyException if an address is outside the subnet, or given twice */
    public Addresses {
        requireNonNull(subnet, "subnet");
        byNode = Collections.unmodifiableMap(new LinkedHashMap<>(byNode));
        Set<String> given = new HashSet<>();
        byNode.forEach((node, ip) -> {
            if (!subnet.contains(ip) || !given.add(ip)) {
                throw new TopologyException("address of " + node, "one of its own in " + subnet, ip);
            }
        });
    }

    /**
     * Assigns addresses from {@code .11} up, in the order of the nodes. The same arguments always give the same addresses.
     *
     * @throws TopologyException if the subnet is too small
     */
    public static Addresses assign(Topology topology, Subnet subnet) {
        List<NodeSpec> nodes = topology.nodes();
        subnet.requireRoomFor(nodes.size());
        var byNode = new LinkedHashMap<String, String>();
        for (NodeSpec node : nodes) {
            byNode.put(node.name(), subnet.address(Subnet.FIRST_HOST + byNode.size()));
        }
        return new Addresses(subnet, byNode);
    }

    /**
     * The address of a node.
     *
     * @throws TopologyException if the node has none
     */
    public String of(NodeSpec node) {
        String address = byNode.get(node.name());
        if (address == null) {
            String known = String.join(", ", byNode.keySet());
            throw new TopologyException("address of a node", "one of the nodes " + known, "\"" + node.name() + "\"");
        }
        return address;
    }

    /**
     * Returns a copy with an address for a node that no node has now: the one after the highest, or else the lowest that is free.
     *
     * @throws TopologyException if the subnet is full
     */
    public Addresses withNewAddress(NodeSpec node) {
        List<String> all = IntStream.rangeClosed(Subnet.FIRST_HOST, subnet.lastHost())
                .mapToObj(subnet::address)
                .toList();
        int highest = byNode.values().stream().mapToInt(all::indexOf).max().orElse(-1);
        Map<String, String> changed = new LinkedHashMap<>(byNode);
        changed.put(
                node.name(),
                Stream.concat(all.stream().skip(highest + 1L), all.stream())
                        .filter(address -> !byNode.containsValue(address))
                        .findFirst()
                        .orElseThrow(() -> new TopologyException("subnet", "a free address", subnet + " without one")));
        return new Addresses(subnet, changed);
    }

    /** Returns a copy without the address of a node. */
    public Addresses without(NodeSpec node) {
        Map<String, String> changed = new LinkedHashMap<>(byNode);
        changed.remove(node.name());
        return new Addresses(subnet, changed);
    }
}
