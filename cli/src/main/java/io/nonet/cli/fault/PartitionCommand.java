package io.nonet.cli.fault;

import io.nonet.chaos.Fault;
import io.nonet.chaos.NetworkFault;
import io.nonet.chaos.TaskPartition;
import io.nonet.chaos.link.Effect;
import io.nonet.chaos.link.LinkFault;
import io.nonet.chaos.link.Partition;
import io.nonet.chaos.link.Scope;
import io.nonet.chaos.link.TaskOrder;
import io.nonet.chaos.link.Way;
import io.nonet.cli.command.NodeWords;
import io.nonet.cli.fault.FaultyCluster.FaultCommand;
import io.nonet.topology.Link;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.TopologyException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "partition",
        header = "Partition the network between nodes or services.",
        customSynopsis = {
            "nonet partition [OPTIONS] NODE[,NODE]... / NODE[,NODE]... [/ ...]",
            "nonet partition [OPTIONS] --isolate=NODE",
            "nonet partition [OPTIONS] --halves | --majority | --bridge=NODE | --ring  [--among=NODE[,NODE]...]",
            "nonet partition [OPTIONS] --links='NODE>NODE[,NODE>NODE]...'"
        },
        description = {
            "Cuts the connections between agents on different sides, open ones too, and verifies that"
                    + " they are cut.",
            "NODE: " + NodeWords.HELP + " Or host for callers on this host: your own, and nonet's commands too.",
            ServiceSides.HELP,
            "Not cut: without --tasks, the traffic of the nodes' tasks; and HTTPS between nodes (port 8501, and port 4646 except"
                    + " among Nomad clients)."
        },
        footer = {
            "  ./nonet partition consul-0 / consul-1,consul-2",
            "  ./nonet partition --isolate leader:consul --mode refuse --for 30s",
            "  ./nonet partition --one-way nomad-client-0 / nomad-server-0,nomad-server-1,nomad-server-2",
            "  ./nonet partition --isolate datacenter:east",
            "  ./nonet partition --isolate nomad-client-0 --tasks",
            "  ./nonet partition service:web / service:db",
            "  ./nonet partition --isolate service:db --spare-checks",
            "  ./nonet partition --halves --protocol udp",
            "  ./nonet partition --ring --among nomad-server-0,nomad-server-1,nomad-server-2",
            "  ./nonet partition --majority --among consul-2,consul-0,consul-1",
            "  ./nonet partition --links 'leader:nomad>nomad-client-0,consul-1>consul-2'",
            "  ./nonet partition host / leader:consul --service consul"
        })
public final class PartitionCommand extends FaultCommand {
    @Parameters(
            arity = "0..*",
            paramLabel = "NODE",
            completionCandidates = NodeWords.Candidates.class,
            description = "The nodes of each side, with / between the sides.")
    private List<String> words = List.of();

    @Option(
            names = "--isolate",
            paramLabel = "NODE",
            completionCandidates = NodeWords.Candidates.class,
            description = "Cut these nodes off from all others; they still reach each other.")
    private @Nullable String isolate;

    @Option(names = "--halves", description = "Separate the first half of all nodes from the second half.")
    private boolean halves;

    @Option(
            names = "--majority",
            description = "Separate the smallest majority from a minority: the first nodes by name, or of --among.")
    private boolean majority;

    @Option(
            names = "--bridge",
            paramLabel = "NODE",
            completionCandidates = NodeWords.Candidates.class,
            description = "Separate two halves; only this node still reaches both.")
    private @Nullable String bridge;

    @Option(names = "--ring", description = "Let each node hear a majority, but each a different one.")
    private boolean ring;

    @Option(
            names = "--among",
            paramLabel = "NODE",
            completionCandidates = NodeWords.Candidates.class,
            split = ",",
            description = "The nodes for --halves, --majority, --bridge or --ring. Default: all nodes.")
    private List<String> among = List.of();

    @Option(
            names = "--links",
            paramLabel = "NODE>NODE",
            split = ",",
            description = "Cut only these links, each from its first node to its second. Put them in quotes.")
    private List<String> links = List.of();

    @Option(names = "--one-way", description = "Cut only traffic from the first side to the second.")
    private boolean oneWay;

    @Option(
            names = "--mode",
            paramLabel = "MODE",
            description = "drop: packets vanish. refuse: connections are refused and closed; with --one-way only those"
                    + " that the first side opens, while its answers on connections of the others still arrive."
                    + " Default: drop.")
    private Mode mode = Mode.DROP;

    @Option(names = "--protocol", paramLabel = "PROTOCOL", description = "tcp, udp or both. Default: both.")
    private Scope.Protocols protocols = Scope.Protocols.BOTH;

    @Option(
            names = "--service",
            paramLabel = "SERVICE",
            description = "Whose traffic: consul, nomad or all. Default: all.")
    private Scope.Services services = Scope.Services.ALL;

    @Option(names = "--tasks", description = "Also cut off the tasks of these nodes.")
    private boolean tasks;

    @Mixin
    private final ServiceSides serviceSides = new ServiceSides();

    private enum Mode {
        DROP,
        REFUSE
    }

    @Override
    List<Fault> faults(FaultyCluster cluster) {
        Effect effect = mode == Mode.DROP ? new Effect.Drop() : new Effect.Refuse();
        requireOneKind();
        List<List<String>> sides = isolate == null ? sides() : List.of(List.of(TaskOrder.ANYONE), List.of(isolate));
        if (sides.size() != 2 && sides.stream().flatMap(List::stream).anyMatch(ServiceSides::isService)) {
            throw wrong("expected two sides with / between them, such as service:web / service:db");
        }
        List<Fault> ofServices =
                serviceSides.faults(cluster, sides.get(0), sides.get(sides.size() - 1), oneWay, effect);
        if (!ofServices.isEmpty()) {
            return ofServices;
        }
        LinkFault cut = new LinkFault(partition(cluster), new Scope(protocols, services), effect);
        if (!tasks) {
            terminal.say("Tasks are not affected; --tasks cuts them off, too.");
        }
        return List.of(tasks ? new TaskPartition(cut) : new NetworkFault(cut));
    }

    private boolean isShape() {
        return halves || majority || bridge != null || ring;
    }

    private void requireOneKind() {
        long given = Stream.of(
                        !words.isEmpty(), isolate != null, halves, majority, bridge != null, ring, !links.isEmpty())
                .filter(isGiven -> isGiven)
                .count();
        if (given != 1) {
            throw new TopologyException(
                    "sides",
                    "nodes by side, or one of --isolate, --halves, --majority, --bridge, --ring, --links",
                    given + " of them");
        }
        if (oneWay && words.isEmpty()) {
            throw new TopologyException("--one-way", "two sides", "none");
        }
        if (!among.isEmpty() && !isShape()) {
            throw new TopologyException("--among", "one of --halves, --majority, --bridge, --ring", "none of them");
        }
    }

    private Partition partition(FaultyCluster cluster) {
        if (isolate != null) {
            List<String> inside = cluster.nodeNames(isolate);
            List<String> outside = allNodes(cluster).stream()
                    .filter(node -> !inside.contains(node))
                    .toList();
            if (outside.isEmpty()) {
                throw wrong("--isolate: " + isolate + " leaves no other node to be cut off from; name fewer nodes");
            }
            return Partition.split(List.of(inside, outside));
        }
        if (!links.isEmpty()) {
            return Partition.links(withNodeNames(links, cluster::nodeNames));
        }
        return isShape() ? shape(cluster) : sides(cluster);
    }

    /** Replaces words such as {@code leader:consul} in links by the names of nodes. */
    static List<String> withNodeNames(List<String> links, Function<String, List<String>> nodeNames) {
        Map<String, List<String>> meant = new HashMap<>();
        List<String> named = new ArrayList<>();
        for (String link : links) {
            Way way = Way.parse(link);
            List<String> senders = meant.computeIfAbsent(way.from(), nodeNames);
            List<String> receivers = meant.computeIfAbsent(way.to(), nodeNames);
            // A role may include the node at the other end. If that is all, Way refuses it.
            boolean isSingle = senders.size() == 1 && receivers.size() == 1;
            for (String from : senders) {
                receivers.stream()
                        .filter(to -> isSingle || !to.equals(from))
                        .forEach(to -> named.add(new Way(from, to).toString()));
            }
        }
        return named;
    }

    /** The partition of {@code --halves}, {@code --majority}, {@code --bridge} or {@code --ring}. */
    private Partition shape(FaultyCluster cluster) {
        List<String> nodes = among.isEmpty() ? allNodes(cluster) : cluster.nodeNames(String.join(",", among));
        if (bridge != null) {
            return Partition.bridge(
                    nodes,
                    bridge.equals(Link.HOST)
                            ? bridge
                            : cluster.cluster().node(bridge).name());
        }
        if (majority) {
            return Partition.majority(nodes);
        }
        return halves ? Partition.halves(nodes) : Partition.ring(nodes);
    }

    private static List<String> allNodes(FaultyCluster cluster) {
        return cluster.cluster().topology().nodes().stream().map(NodeSpec::name).toList();
    }

    /** The words of each side; {@code /} separates the sides. */
    private List<List<String>> sides() {
        List<List<String>> sides = new ArrayList<>(List.of(new ArrayList<>()));
        for (String word : words) {
            if (word.equals("/")) {
                sides.add(new ArrayList<>());
            } else {
                sides.get(sides.size() - 1).addAll(List.of(word.split(",", -1)));
            }
        }
        return sides;
    }

    private Partition sides(FaultyCluster cluster) {
        List<List<String>> sides = sides().stream()
                .map(side -> side.isEmpty() ? side : cluster.nodeNames(String.join(",", side)))
                .toList();
        if (!oneWay) {
            return Partition.split(sides);
        }
        if (sides.size() != 2) {
            throw new TopologyException("--one-way", "two sides", Integer.toString(sides.size()));
        }
        return Partition.oneWay(sides.get(0), sides.get(1));
    }
}
