package io.nonet.procedures.internal;

import io.nonet.cluster.NodeChanges;
import io.nonet.cluster.internal.UnfinishedOperation;
import io.nonet.cluster.internal.Words;
import io.nonet.cluster.internal.operation.OperationCall;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Adds, removes, replaces and wipes nodes for the {@code Operator}. An interrupt waits until the current machine is done, and active faults
 * are adapted after each change.
 */
record NodeOperations(OperationCall call) {
    NodeSpec add(String like) {
        return call.change(() -> {
            List<NodeSpec> added = new ArrayList<>();
            step(List.of(), changes -> {
                added.add(Stream.of(Role.values())
                        .filter(role -> role.label().equals(like))
                        .findFirst()
                        .map(changes::add)
                        .orElseGet(() -> changes.add(cluster().node(like))));
                call.result("Added " + withAddress(added.get(0)) + ".");
            });
            call.awaitAsReadyAsPossible();
            return added.get(0);
        });
    }

    void remove(List<String> given) {
        List<String> words = OperationCall.requireAny(given).stream()
                .flatMap(word -> Stream.of(word.split(",", -1)))
                .toList();
        call.change(() -> {
            List<String> done = unfinishedNodes().isEmpty() ? List.of() : removedEarlier(words);
            List<NodeSpec> nodes = cluster()
                    .nodes(words.stream().filter(word -> !done.contains(word)).toArray(String[]::new));
            NodeChanger.on(cluster()).requireRemovable(nodes);
            each("node remove", List.of(), nodes, done, node -> {
                step(List.of(node), changes -> changes.remove(node));
                call.result("Removed " + node.name() + ".");
            });
        });
    }

    private List<String> removedEarlier(List<String> words) {
        Topology topology = cluster().topology();
        return topology.earlierNodes().stream()
                .flatMap(List::stream)
                .filter(node -> !topology.nodes().contains(node))
                .map(NodeSpec::name)
                .filter(words::contains)
                .toList();
    }

    void replace(NodeChanges.Address address, NodeChanges.Data data, List<String> words) {
        boolean keepsData = data == NodeChanges.Data.KEPT;
        List<String> options = new ArrayList<>();
        if (address == NodeChanges.Address.NEW) {
            options.add("--new-address");
        }
        if (keepsData) {
            options.add("--keep-data");
        }
        call.change(() -> {
            List<NodeSpec> nodes = call.nodes(words);
            nodes.forEach(node -> NodeChanger.on(cluster()).requireReplaceable(node, data));
            each("node replace", options, nodes, List.of(), node -> {
                step(List.of(node), changes -> changes.replace(node, address, data));
                call.result("Replaced " + withAddress(node) + ", " + (keepsData ? "with" : "without") + " its data.");
            });
        });
    }

    void wipe(List<String> words) {
        call.change(() -> {
            List<NodeSpec> nodes = call.nodes(words);
            step(nodes, changes -> changes.wipe(nodes));
            call.result("Wiped " + Words.names(nodes) + ".");
            call.awaitAsReadyAsPossible();
        });
    }

    private void step(List<NodeSpec> nodes, Consumer<NodeChanges> change) {
        call.indivisibly(() -> call.following(nodes, () -> change.accept(NodeChanger.on(cluster()))));
    }

    /**
     * Changes nodes one by one, as one operation. The one that an interrupt has left half done comes first.
     *
     * @param done nodes that an interrupted run has finished, although it could not record that
     */
    private void each(
            String command, List<String> options, List<NodeSpec> nodes, List<String> done, Consumer<NodeSpec> change) {
        List<String> open = unfinishedNodes();
        List<NodeSpec> inOrder = nodes.stream()
                .sorted(Comparator.comparing(node -> !open.contains(node.name())))
                .toList();
        List<String> names = inOrder.stream().map(NodeSpec::name).toList();
        UnfinishedOperation whole = UnfinishedOperation.of(
                command,
                Stream.concat(names.stream(), done.stream()).toList(),
                Stream.concat(names.stream(), options.stream()).toList());
        cluster()
                .operations()
                .asOne(
                        whole,
                        () -> inOrder.forEach(node -> {
                            change.accept(node);
                            call.awaitAsReadyAsPossible();
                        }));
    }

    private List<String> unfinishedNodes() {
        return cluster().operations().unfinished().stream()
                .filter(operation -> operation.arguments().get(0).equals("node"))
                .flatMap(operation -> operation.subjects().stream())
                .toList();
    }

    private String withAddress(NodeSpec node) {
        return node.name() + " at " + cluster().machines().of(node).address();
    }

    private RunningCluster cluster() {
        return call.cluster();
    }
}
