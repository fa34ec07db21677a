package io.nonet.cli.operate;

import io.nonet.chaos.Chaos;
import io.nonet.cli.command.CliCommand;
import io.nonet.cli.command.NodeWords;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.NodeChanges;
import io.nonet.cluster.UnfinishedOperation;
import io.nonet.pipeline.internal.host.InterruptHandler;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "node",
        header = "Add, remove, replace or wipe nodes.",
        description = "Changes the machines of a running cluster. Links, certificates, tokens and faults follow.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            NodeCommand.Add.class,
            NodeCommand.Remove.class,
            NodeCommand.Replace.class,
            NodeCommand.Wipe.class
        },
        footer = {"  ./nonet node add nomad-client", "  ./nonet node replace consul-1 --new-address"})
public final class NodeCommand extends CliCommand {
    @Override
    public Integer call() {
        throw wrong("expected add, remove, replace or wipe after node");
    }

    /** A change that Ctrl-C does not cut short, and that faults follow. */
    private abstract static class Change extends ChangeCommand {
        final void step(Cluster cluster, InterruptHandler handler, List<NodeSpec> nodes, Consumer<NodeChanges> change) {
            handler.step(() -> {
                Chaos.on(cluster).following(nodes, () -> change.accept(NodeChanges.on(cluster)));
                return nodes;
            });
        }

        /**
         * Changes nodes one by one, as one operation. The one that an interrupt has left half done comes first.
         *
         * @param done nodes that an interrupted run of the command has finished, although it could not record that
         */
        final void each(
                Cluster cluster,
                String command,
                List<String> options,
                List<NodeSpec> nodes,
                List<String> done,
                Consumer<NodeSpec> change) {
            List<String> open = unfinishedNodes(cluster);
            List<NodeSpec> inOrder = nodes.stream()
                    .sorted(Comparator.comparing(node -> !open.contains(node.name())))
                    .toList();
            List<String> names = inOrder.stream().map(NodeSpec::name).toList();
            UnfinishedOperation whole = UnfinishedOperation.of(
                    command,
                    Stream.concat(names.stream(), done.stream()).toList(),
                    Stream.concat(names.stream(), options.stream()).toList());
            cluster.operations()
                    .asOne(
                            whole,
                            () -> inOrder.forEach(node -> {
                                change.accept(node);
                                awaitReady(cluster);
                            }));
        }

        static List<String> unfinishedNodes(Cluster cluster) {
            return cluster.operations().unfinished().stream()
                    .filter(operation -> operation.arguments().get(0).equals("node"))
                    .flatMap(operation -> operation.subjects().stream())
                    .toList();
        }

        final String withAddress(Cluster cluster, NodeSpec node) {
            return node.name() + " at " + cluster.machine(node).address();
        }
    }

    @Command(
            name = "add",
            header = "Add a node.",
            description =
                    "Adds a node with the next free number and a new address, and waits until the cluster is ready with it. It gets"
                            + " the settings, versions and configuration files of the node that it is like.",
            footer = {"  ./nonet node add consul-server", "  ./nonet node add node-0      one more like this"})
    static final class Add extends Change {
        @Parameters(
                paramLabel = "ROLE|NODE",
                description = "consul-server, nomad-server or nomad-client; or a node that the new one is like.")
        private String like = "";

        @Override
        void change(Cluster cluster, InterruptHandler handler) {
            step(cluster, handler, List.of(), changes -> {
                NodeSpec added = Stream.of(Role.values())
                        .filter(role -> role.label().equals(like))
                        .findFirst()
                        .map(changes::add)
                        .orElseGet(() -> changes.add(cluster.node(like)));
                terminal.print("Added " + withAddress(cluster, added) + ".");
            });
            awaitReady(cluster);
        }
    }

    @Command(
            name = "remove",
            header = "Remove nodes for good.",
            description =
                    "Removes nodes one by one, with their data. A node that works is drained for up to 30 s, and its agents leave."
                            + " For one that is off, the others are told that it is gone. The last server stays.",
            footer = {"  ./nonet node remove nomad-client-2", "  ./nonet node remove consul-3 nomad-server-3"})
    static final class Remove extends Change {
        @Parameters(
                split = ",",
                arity = "1..*",
                paramLabel = "NODE",
                completionCandidates = NodeWords.Candidates.class,
                description = NodeWords.HELP)
        private List<String> words = new ArrayList<>();

        @Override
        void change(Cluster cluster, InterruptHandler handler) {
            List<String> done = unfinishedNodes(cluster).isEmpty() ? List.of() : removedEarlier(cluster.topology());
            List<NodeSpec> nodes = nodes(
                    cluster, words.stream().filter(word -> !done.contains(word)).toList());
            NodeChanges.on(cluster).requireRemovable(nodes);
            each(cluster, "node remove", List.of(), nodes, done, node -> {
                step(cluster, handler, List.of(node), changes -> changes.remove(node));
                terminal.print("Removed " + node.name() + ".");
            });
        }

        private List<String> removedEarlier(Topology topology) {
            return topology.earlierNodes().stream()
                    .flatMap(List::stream)
                    .filter(node -> !topology.nodes().contains(node))
                    .map(NodeSpec::name)
                    .filter(words::contains)
                    .toList();
        }
    }

    @Command(
            name = "replace",
            header = "Give nodes new machines.",
            description =
                    "Replaces the machines of nodes one by one; they keep their names and configuration files. Without its data, a"
                            + " node first goes as in nonet node remove, and its agents come back with new ids.",
            footer = {
                "  ./nonet node replace nomad-client-0",
                "  ./nonet node replace consul-server --new-address",
                "  ./nonet node replace nomad-server-1 --new-address --keep-data"
            })
    static final class Replace extends Change {
        @Parameters(
                arity = "1..*",
                paramLabel = "NODE",
                completionCandidates = NodeWords.Candidates.class,
                description = NodeWords.HELP)
        private List<String> words = new ArrayList<>();

        @Option(names = "--new-address", description = "Give it another address. Default: the same.")
        private boolean newAddress;

        @Option(names = "--keep-data", description = "Let it keep its whole disk. Default: an empty one.")
        private boolean keepData;

        @Override
        void change(Cluster cluster, InterruptHandler handler) {
            NodeChanges.Address address = newAddress ? NodeChanges.Address.NEW : NodeChanges.Address.SAME;
            NodeChanges.Data data = keepData ? NodeChanges.Data.KEPT : NodeChanges.Data.NONE;
            List<NodeSpec> nodes = nodes(cluster, words);
            nodes.forEach(node -> NodeChanges.on(cluster).requireReplaceable(node, data));
            List<String> options = Stream.of("--new-address", "--keep-data")
                    .filter(this::isGiven)
                    .toList();
            each(cluster, "node replace", options, nodes, List.of(), node -> {
                step(cluster, handler, List.of(node), changes -> changes.replace(node, address, data));
                terminal.print("Replaced " + withAddress(cluster, node) + ", " + (keepData ? "with" : "without")
                        + " its data.");
            });
        }
    }

    @Command(
            name = "wipe",
            header = "Delete the agents' data on nodes.",
            description =
                    "Reboots nodes, ALL AT ONCE, with empty data folders of Consul and Nomad. Their machines, addresses, configuration"
                            + " and host volumes stay. WIPING ALL SERVERS OF A SYSTEM LOSES ALL THAT IT HAS STORED.",
            footer = {"  ./nonet node wipe consul-2", "  ./nonet node wipe consul-server nomad-server"})
    static final class Wipe extends Change {
        @Parameters(
                arity = "1..*",
                paramLabel = "NODE",
                completionCandidates = NodeWords.Candidates.class,
                description = NodeWords.HELP)
        private List<String> words = new ArrayList<>();

        @Override
        void change(Cluster cluster, InterruptHandler handler) {
            List<NodeSpec> nodes = nodes(cluster, words);
            step(cluster, handler, nodes, changes -> changes.wipe(nodes));
            terminal.print("Wiped " + names(nodes) + ".");
            awaitReady(cluster);
        }
    }
}
