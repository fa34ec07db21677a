package io.nonet.cli.operate;

import io.nonet.cli.command.NodeWords;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.NamedNode;
import io.nonet.cluster.Reconfiguration;
import io.nonet.pipeline.internal.host.InputFile;
import io.nonet.pipeline.internal.host.InterruptHandler;
import io.nonet.topology.Agent;
import io.nonet.topology.ConfigurationFile;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.TopologyException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "configure",
        header = "Change the configuration of running agents.",
        customSynopsis = "nonet configure [OPTIONS] NODE|ROLE... FILE",
        description = {
            "Gives agents a file in HCL or JSON, which they read after all others. It replaces an earlier file of the same name. Then it"
                    + " reloads them one by one, and says which settings a reload does not take.",
            "If an agent refuses the file, or does not start with it, all get their old configuration back."
        },
        footer = {
            "  ./nonet configure consul-server limits.hcl",
            "  ./nonet configure nomad-client-0 volumes.hcl --restart",
            "  ./nonet configure nomad-client debug.hcl --agent consul"
        })
public final class ConfigureCommand extends ChangeCommand {
    @Parameters(
            arity = "2..*",
            paramLabel = "NODE|ROLE... FILE",
            hideParamSyntax = true,
            description = NodeWords.HELP + " The file comes last.")
    private List<String> words = new ArrayList<>();

    @Option(names = "--restart", description = "Restart the agents, the leader as the last server. Tasks keep running.")
    private boolean restart;

    @Option(
            names = "--agent",
            paramLabel = "AGENT",
            description =
                    "consul or nomad. Default: the one that accepts the file; if both do, that of the nodes' role, where that is safe.")
    private @Nullable Agent agent;

    private String text = "";

    @Override
    void checkArguments() {
        text = InputFile.text(Path.of(fileName()));
    }

    @Override
    public List<String> inputs() {
        return List.of(fileName());
    }

    private String fileName() {
        return words.get(words.size() - 1);
    }

    @Override
    void change(Cluster cluster, InterruptHandler handler) {
        List<NamedNode> named = cluster.resolve(words.subList(0, words.size() - 1));
        List<NodeSpec> nodes = named.stream().map(NamedNode::node).distinct().toList();
        Agent chosen = agent == null ? guess(cluster, named) : agent;
        List<NodeSpec> without =
                nodes.stream().filter(node -> !node.runs(chosen)).toList();
        if (!without.isEmpty()) {
            throw wrong("--agent: " + chosen.title() + " does not run on " + names(without));
        }
        Reconfiguration change = Reconfiguration.on(cluster, ConfigurationFile.of(chosen, fileName(), text));
        String which = chosen.title() + " with " + fileName() + " on " + names(nodes) + ".";
        if (restart) {
            change.restart(nodes);
            terminal.print("Restarted " + which);
            return;
        }
        List<String> notTaken = change.reload(nodes);
        terminal.print("Reloaded " + which);
        if (!notTaken.isEmpty()) {
            terminal.print("Not taken by a reload: " + String.join(", ", notTaken)
                    + ". These count from an agent's next start: " + typedCommandLine() + " --restart");
        }
    }

    /** Both agents refuse most keys that they do not know, so most files suit only one. */
    private Agent guess(Cluster cluster, List<NamedNode> nodes) {
        List<Agent> running = Stream.of(Agent.values())
                .filter(one -> nodes.stream().allMatch(node -> node.node().runs(one)))
                .toList();
        if (running.size() == 1) {
            return running.get(0);
        }
        Map<Agent, String> refusals = new EnumMap<>(Agent.class);
        running.forEach(one -> refusal(cluster, one, nodes.get(0).node()).ifPresent(why -> refusals.put(one, why)));
        if (refusals.size() == 1) {
            return refusals.containsKey(Agent.CONSUL) ? Agent.NOMAD : Agent.CONSUL;
        }
        List<Agent> byRole = nodes.stream()
                .flatMap(named -> named.role().map(List::of).orElseGet(named.node()::roles).stream())
                .map(role -> role.runsNomad() ? Agent.NOMAD : Agent.CONSUL)
                .distinct()
                .toList();
        if (!refusals.isEmpty()) {
            throw new TopologyException(fileName(), "a file that an agent accepts", "none")
                    .saying("neither agent accepts it, and nothing was changed."
                            + refusals.entrySet().stream()
                                    .map(one -> " " + one.getKey().title() + ": " + one.getValue() + ".")
                                    .collect(Collectors.joining()));
        }
        // Nomad passes over unknown keys in some blocks, such as limits, so it also accepts some files that are meant
        // for Consul.
        boolean hasBlocks = text.strip().indexOf('{', 1) >= 0;
        if (byRole.size() > 1 || (hasBlocks && byRole.contains(Agent.NOMAD))) {
            throw wrong("both Consul and Nomad accept " + fileName() + "; choose one with --agent");
        }
        return byRole.get(0);
    }

    private Optional<String> refusal(Cluster cluster, Agent one, NodeSpec node) {
        try {
            return Reconfiguration.on(cluster, ConfigurationFile.of(one, fileName(), text))
                    .refusal(node);
        } catch (TopologyException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }
}
