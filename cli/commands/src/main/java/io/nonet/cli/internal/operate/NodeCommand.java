package io.nonet.cli.internal.operate;

import io.nonet.cli.internal.command.CliCommand;
import io.nonet.cluster.NodeChanges;
import io.nonet.operator.Operator;
import io.nonet.operator.internal.NodeWords;
import java.util.ArrayList;
import java.util.List;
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

    @Command(
            name = "add",
            header = "Add a node.",
            description =
                    "Adds a node with the next free number and a new address, and waits until the cluster is ready with it. It gets"
                            + " the settings, versions and configuration files of the node that it is like.",
            footer = {"  ./nonet node add consul-server", "  ./nonet node add node-0      one more like this"})
    static final class Add extends ChangeCommand {
        @Parameters(
                paramLabel = "ROLE|NODE",
                description = "consul-server, nomad-server or nomad-client; or a node that the new one is like.")
        private String like = "";

        @Override
        void change(Operator operator) {
            operator.addNode(like);
        }
    }

    @Command(
            name = "remove",
            header = "Remove nodes for good.",
            description =
                    "Removes nodes one by one, with their data. A node that works is drained for up to 30 s, and its agents leave."
                            + " For one that is off, the others are told that it is gone. The last server stays.",
            footer = {"  ./nonet node remove nomad-client-2", "  ./nonet node remove consul-3 nomad-server-3"})
    static final class Remove extends ChangeCommand {
        @Parameters(
                split = ",",
                arity = "1..*",
                paramLabel = "NODE",
                completionCandidates = NodeWords.Candidates.class,
                description = NodeWords.HELP)
        private List<String> words = new ArrayList<>();

        @Override
        void change(Operator operator) {
            operator.removeNodes(array(words));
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
    static final class Replace extends ChangeCommand {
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
        void change(Operator operator) {
            if (newAddress || keepData) {
                operator.replaceNodes(
                        newAddress ? NodeChanges.Address.NEW : NodeChanges.Address.SAME,
                        keepData ? NodeChanges.Data.KEPT : NodeChanges.Data.NONE,
                        array(words));
            } else {
                operator.replaceNodes(array(words));
            }
        }
    }

    @Command(
            name = "wipe",
            header = "Delete the agents' data on nodes.",
            description =
                    "Reboots nodes, ALL AT ONCE, with empty data folders of Consul and Nomad. Their machines, addresses, configuration"
                            + " and host volumes stay. WIPING ALL SERVERS OF A SYSTEM LOSES ALL THAT IT HAS STORED.",
            footer = {"  ./nonet node wipe consul-2", "  ./nonet node wipe consul-server nomad-server"})
    static final class Wipe extends ChangeCommand {
        @Parameters(
                arity = "1..*",
                paramLabel = "NODE",
                completionCandidates = NodeWords.Candidates.class,
                description = NodeWords.HELP)
        private List<String> words = new ArrayList<>();

        @Override
        void change(Operator operator) {
            operator.wipeNodes(array(words));
        }
    }
}
