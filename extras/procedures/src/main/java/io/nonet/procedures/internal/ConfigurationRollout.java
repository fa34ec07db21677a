package io.nonet.procedures.internal;

import io.nonet.cluster.internal.NamedNode;
import io.nonet.cluster.internal.Words;
import io.nonet.cluster.internal.operation.OperationCall;
import io.nonet.cluster.internal.running.NodeResolver;
import io.nonet.support.internal.FileErrors;
import io.nonet.support.internal.Utf8;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.TopologyException;
import io.nonet.topology.settings.internal.ConfigurationFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Implements {@code nonet configure}: finds out whether a configuration file is for Consul or for Nomad, and gives it to the running agents. */
final class ConfigurationRollout {
    private static final int LARGEST = 8 << 20;

    private final OperationCall call;
    private final String name;
    private final String text;

    ConfigurationRollout(OperationCall call, Path file) {
        this.call = call;
        this.name = file.toString();
        this.text = read(file);
    }

    private String read(Path file) {
        try (InputStream content = Files.newInputStream(file)) {
            byte[] bytes = content.readNBytes(LARGEST + 1);
            if (bytes.length > LARGEST) {
                throw new TopologyException(name, "at most 8 MB", "more");
            }
            return Utf8.decode(bytes);
        } catch (IOException e) {
            throw new TopologyException(name, "a file that can be read", "none").saying(FileErrors.reason(e));
        }
    }

    /** Returns the keys that a reload does not take. */
    List<String> apply(Optional<Agent> agent, List<String> words, boolean restarts) {
        return call.change(() -> {
            List<NamedNode> named = new NodeResolver(
                            call.cluster(),
                            call.cluster().directory(),
                            call.cluster().procedure(),
                            call.cluster().systems()::of)
                    .resolve(OperationCall.requireAny(words));
            List<NodeSpec> nodes =
                    named.stream().map(NamedNode::node).distinct().toList();
            Agent chosen = agent.orElseGet(() -> guess(named));
            List<NodeSpec> without =
                    nodes.stream().filter(node -> !node.runs(chosen)).toList();
            if (!without.isEmpty()) {
                throw new TopologyException("--agent", "one that runs on all nodes", chosen.label())
                        .saying(chosen.title() + " does not run on " + Words.names(without));
            }
            String which = chosen.title() + " with " + name + " on " + Words.names(nodes) + ".";
            if (restarts) {
                of(chosen).restart(nodes);
                call.result("Restarted " + which);
                return List.of();
            }
            List<String> notTaken = of(chosen).reload(nodes);
            call.result("Reloaded " + which);
            return notTaken;
        });
    }

    private Reconfiguration of(Agent agent) {
        return Reconfiguration.on(call.cluster(), ConfigurationFiles.of(agent, name, text));
    }

    /** Both agents refuse most keys that they do not know, so most files suit only one. */
    private Agent guess(List<NamedNode> nodes) {
        List<Agent> running = Stream.of(Agent.values())
                .filter(one -> nodes.stream().allMatch(node -> node.node().runs(one)))
                .toList();
        if (running.size() == 1) {
            return running.get(0);
        }
        Map<Agent, String> refusals = new EnumMap<>(Agent.class);
        running.forEach(one -> refusal(one, nodes.get(0).node()).ifPresent(why -> refusals.put(one, why)));
        if (refusals.size() == 1) {
            return refusals.containsKey(Agent.CONSUL) ? Agent.NOMAD : Agent.CONSUL;
        }
        if (!refusals.isEmpty()) {
            throw new TopologyException(name, "a file that an agent accepts", "none")
                    .saying("neither agent accepts it, and nothing was changed."
                            + refusals.entrySet().stream()
                                    .map(one -> " " + one.getKey().title() + ": " + one.getValue() + ".")
                                    .collect(Collectors.joining()));
        }
        List<Agent> byRole = nodes.stream()
                .flatMap(named -> named.role().map(List::of).orElseGet(named.node()::roles).stream())
                .map(role -> role.runsNomad() ? Agent.NOMAD : Agent.CONSUL)
                .distinct()
                .toList();
        // Nomad passes over unknown keys in some blocks, such as limits, so it also accepts some files that are meant
        // for Consul.
        boolean hasBlocks = text.strip().indexOf('{', 1) >= 0;
        if (byRole.size() > 1 || (hasBlocks && byRole.contains(Agent.NOMAD))) {
            throw new TopologyException(name, "a file for one agent", "one for both")
                    .saying("both Consul and Nomad accept it; choose one with --agent");
        }
        return byRole.get(0);
    }

    private Optional<String> refusal(Agent agent, NodeSpec node) {
        try {
            return of(agent).refusal(node);
        } catch (TopologyException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }
}
