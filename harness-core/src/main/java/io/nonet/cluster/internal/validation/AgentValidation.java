package io.nonet.cluster.internal.validation;

import io.nonet.cluster.ExecResult;
import io.nonet.cluster.Machine;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import io.nonet.topology.Versions;
import io.nonet.topology.config.MachineFile;
import io.nonet.topology.internal.KeyCheck;
import io.nonet.topology.internal.NodeFiles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Has Consul and Nomad validate the files of {@code --like}, on a machine without a network. */
public final class AgentValidation {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final String FOLDER = "/tmp/validate";

    private AgentValidation() {}

    /**
     * A sentence for each agent that would refuse keys of the files. The cluster still launches, since these reach no node.
     *
     * @param machine has the programs of these versions; the nodes with others are left out
     * @throws TopologyException if an agent refuses settings that the nodes would get
     */
    public static List<String> refusedKeys(Machine machine, Versions versions, Topology topology) {
        List<String> warnings = new ArrayList<>();
        for (Agent agent : topology.agents()) {
            List<NodeSpec> nodes = topology.nodes(agent).stream()
                    .filter(node -> topology.versions(node).equals(versions))
                    .toList();
            if (nodes.isEmpty()) {
                continue;
            }
            String wouldNot = agent.title() + " " + versions.of(agent) + " would not start with ";
            KeyCheck check = new KeyCheck(topology, agent, files -> run(machine, agent, versions.of(agent), files));
            check.refusedValues(nodes).ifPresent(words -> {
                throw new TopologyException(
                                topology.like().orElseThrow().folder(), "settings that the agent accepts", words)
                        .saying(wouldNot + "this. Correct it:", List.of(words));
            });
            List<String> keys = check.refusedKeys();
            if (!keys.isEmpty()) {
                warnings.add(wouldNot + "this file, since it does not know these keys: " + String.join(", ", keys));
            }
        }
        return warnings;
    }

    /**
     * Why an agent would not start with the user's files, for whatever reason.
     *
     * @param machine has the program of the topology's version
     * @param counts which refused keys do
     */
    public static Optional<String> refusal(Machine machine, Agent agent, Topology topology, Predicate<String> counts) {
        String version = topology.versions().of(agent);
        KeyCheck check = new KeyCheck(topology, agent, files -> run(machine, agent, version, files));
        String keys = check.refusedKeys().stream()
                .filter(key -> counts.test(key.substring(key.lastIndexOf(' ') + 1)))
                .collect(Collectors.joining(", "));
        return (keys.isEmpty()
                        ? check.refusedValues(topology.nodes(agent))
                                .or(() -> counts.test("ports") ? check.refusedPorts() : Optional.empty())
                        : Optional.of("it does not know these keys: " + keys))
                .map(words -> agent.title() + " " + version + " would not start with "
                        + topology.like().orElseThrow().folder() + ": " + words);
    }

    private static Optional<String> run(Machine machine, Agent agent, String version, Map<String, String> files) {
        String program = "/opt/" + agent.label() + "/" + version + "/" + agent.label();
        machine.run(LIMIT, "cannot remove the files of a validation", List.of("rm", "-rf", FOLDER));
        machine.write(files.entrySet().stream()
                .map(file -> new MachineFile(FOLDER + "/" + file.getKey(), file.getValue(), NodeFiles.SECRET))
                .toList());
        ExecResult result = machine.exec(
                LIMIT,
                agent == Agent.CONSUL
                        ? List.of(program, "validate", "-quiet", FOLDER)
                        : List.of(program, "config", "validate", FOLDER));
        return result.succeeded()
                ? Optional.empty()
                : Optional.of((result.stdout() + result.stderr())
                        .replaceAll("(?m)^WARNING.*", "")
                        .replace(FOLDER + "/", ""));
    }
}
