package io.nonet.cli.internal.fault;

import io.nonet.chaos.Injections;
import io.nonet.chaos.NetworkFault;
import io.nonet.chaos.link.Effect;
import io.nonet.chaos.link.Scope;
import io.nonet.operator.Operator;
import io.nonet.operator.internal.NodeWords;
import io.nonet.topology.TopologyException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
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
            NetworkCommand.SERVICES,
            "Not cut: without --tasks or --isolate, the traffic of the nodes' tasks; and HTTPS between nodes (port 8501, and port 4646 except"
                    + " among Nomad clients)."
        },
        footer = {
            "  ./nonet partition consul-0 / consul-1,consul-2",
            "  ./nonet partition --isolate leader:consul --mode refuse --for 30s",
            "  ./nonet partition --one-way nomad-client-0 / nomad-server-0,nomad-server-1,nomad-server-2",
            "  ./nonet partition --isolate datacenter:east",
            "  ./nonet partition nomad-client-0 / nomad-client-1 --tasks",
            "  ./nonet partition service:web / service:db",
            "  ./nonet partition --isolate service:db --spare-checks",
            "  ./nonet partition --halves --protocol udp",
            "  ./nonet partition --ring --among nomad-server-0,nomad-server-1,nomad-server-2",
            "  ./nonet partition --majority --among consul-2,consul-0,consul-1",
            "  ./nonet partition --links 'leader:nomad>nomad-client-0,consul-1>consul-2'",
            "  ./nonet partition host / leader:consul --service consul"
        })
public final class PartitionCommand extends NetworkCommand {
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
            description = "Cut these nodes off from all others, with their tasks; they still reach each other.")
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

    private enum Mode {
        DROP,
        REFUSE
    }

    @Override
    protected void inject(Operator operator) {
        requireOneKind();
        boolean isPlain = isPlain(oneWay) && mode == Mode.DROP && !tasks;
        if (isPlain && isolate != null) {
            operator.isolate(isolate);
        } else if (isPlain && !words.isEmpty()) {
            operator.partition(sides());
        } else {
            Optional<Effect> effect = mode == Mode.DROP ? Optional.empty() : Optional.of(new Effect.Refuse());
            Operator.Network network = network(operator, effect, new Scope(protocols, services), oneWay);
            cut(tasks ? network.withTasks() : network, among.toArray(String[]::new));
        }
    }

    private void cut(Operator.Network network, String[] nodes) {
        if (isolate != null) {
            network.isolate(isolate);
        } else if (bridge != null) {
            network.bridge(bridge, nodes);
        } else if (halves) {
            network.halves(nodes);
        } else if (majority) {
            network.majority(nodes);
        } else if (ring) {
            network.ring(nodes);
        } else if (links.isEmpty()) {
            network.partition(sides());
        } else {
            network.links(links.toArray(String[]::new));
        }
    }

    @Override
    protected void injected(Injections faults) {
        super.injected(faults);
        if (isolate == null && faults.each().get(0).fault() instanceof NetworkFault) {
            terminal.say("Tasks are not affected; --tasks cuts them off, too.");
        }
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
        if (!among.isEmpty() && !isShape()) {
            throw new TopologyException("--among", "one of --halves, --majority, --bridge, --ring", "none of them");
        }
    }

    /** The words of each side, with commas between them; {@code /} separates the sides. */
    private String[] sides() {
        List<List<String>> sides = new ArrayList<>(List.of(new ArrayList<>()));
        for (String word : words) {
            if (word.equals("/")) {
                sides.add(new ArrayList<>());
            } else {
                sides.getLast().add(word);
            }
        }
        return sides.stream().map(side -> String.join(",", side)).toArray(String[]::new);
    }
}
