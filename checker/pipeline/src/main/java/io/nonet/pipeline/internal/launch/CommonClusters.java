package io.nonet.pipeline.internal.launch;

import static java.util.Objects.requireNonNull;

import io.nonet.cluster.internal.NamedVersions;
import io.nonet.topology.ClientSettings;
import io.nonet.topology.Driver;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Merges the topologies that single jobs need into a few, so that many jobs can be started on one cluster in turn, each as it would on its
 * own. A job does not notice the host volumes, host networks, drivers and Vault of the others, nor that its clients announce more. All that
 * decides its placement stays as it is.
 */
final class CommonClusters {
    /** A client of a topology has no more volumes. */
    private static final int MOST_ENTRIES = 100;

    private CommonClusters() {}

    /** Returns for each topology the one to launch in its place. */
    static List<Topology> of(List<Topology> own) {
        List<Topology> common = new ArrayList<>();
        List<Integer> numbers = new ArrayList<>();
        for (Topology one : own) {
            int number = IntStream.range(0, common.size())
                    .filter(i -> fit(common.get(i), one))
                    .findFirst()
                    .orElse(common.size());
            if (number == common.size()) {
                common.add(one);
            } else {
                common.set(number, merged(common.get(number), one));
            }
            numbers.add(number);
        }
        return numbers.stream().map(common::get).toList();
    }

    private static boolean fit(Topology first, Topology second) {
        Map<String, List<Object>> volumes = volumes(first);
        return rest(first).equals(rest(second))
                && NamedVersions.agree(first, second)
                && volumes.size() + volumes(second).size() <= MOST_ENTRIES
                && volumes(second).entrySet().stream()
                        .allMatch(volume -> volumes.getOrDefault(volume.getKey(), volume.getValue())
                                .equals(volume.getValue()));
    }

    /** Where each is, by its name. */
    private static Map<String, List<Object>> volumes(Topology topology) {
        Map<String, List<Object>> places = new HashMap<>();
        byName(topology)
                .forEach((name, node) -> node.client()
                        .hostVolumes()
                        .forEach(volume -> places.computeIfAbsent(volume.name(), any -> new ArrayList<>())
                                .add(List.of(name, volume))));
        return places;
    }

    /** Returns a topology without all that can be merged. */
    private static Topology rest(Topology topology) {
        return topology.toBuilder()
                .vault(false)
                .drivers(EnumSet.allOf(Driver.class))
                .nodes(byName(topology).values().stream()
                        .map(node -> with(node, List.of()))
                        .toList())
                .build();
    }

    private static Topology merged(Topology first, Topology second) {
        Set<Driver> drivers = EnumSet.copyOf(first.drivers());
        drivers.addAll(second.drivers());
        Map<String, NodeSpec> others = byName(second);
        return first.toBuilder()
                .vault(first.vault() || second.vault())
                .drivers(drivers)
                .nodes(first.nodes().stream()
                        .map(node -> with(
                                node,
                                List.of(
                                        node.client(),
                                        requireNonNull(others.get(node.name())).client())))
                        .toList())
                .build();
    }

    private static Map<String, NodeSpec> byName(Topology topology) {
        Map<String, NodeSpec> nodes = new TreeMap<>();
        topology.nodes().forEach(node -> nodes.put(node.name(), node));
        return nodes;
    }

    /** The node with the volumes, networks and resources of all these in place of its own. */
    private static NodeSpec with(NodeSpec node, List<ClientSettings> all) {
        ClientSettings own = node.client();
        return new NodeSpec(
                node.name(),
                node.runs(),
                new ClientSettings(
                        own.datacenter(),
                        own.nodeClass(),
                        own.pool(),
                        own.meta(),
                        own.drivers(),
                        all.stream()
                                .flatMap(one -> one.hostVolumes().stream())
                                .distinct()
                                .toList(),
                        all.stream()
                                .flatMap(one -> one.hostNetworks().stream())
                                .distinct()
                                .toList(),
                        all.stream().flatMapToInt(one -> one.cpu().stream()).max(),
                        all.stream().flatMapToInt(one -> one.memory().stream()).max(),
                        own.privileged(),
                        own.capabilities()));
    }
}
