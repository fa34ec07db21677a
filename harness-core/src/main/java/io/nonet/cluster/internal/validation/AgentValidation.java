package io.nonet.cluster.internal.validation;

import io.nonet.cluster.internal.Machine;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import io.nonet.topology.Versions;
import io.nonet.topology.internal.KeyCheck;
import io.nonet.topology.internal.TextCheck;
import io.nonet.topology.internal.TextCheck.Reason;
import io.nonet.topology.internal.TextCheck.Refusal;
import io.nonet.topology.profiles.internal.AgentProfiles;
import java.util.ArrayList;
import java.util.List;

/** Has Consul and Nomad validate the files of {@code --like}, on a machine without a network. */
public final class AgentValidation {
    private AgentValidation() {}

    /**
     * Checks the files before a launch. The default version is not the user's, so it need not have the keys and values of theirs. Those
     * reach no node.
     *
     * @param machine has the programs of these versions; the nodes with others are left out
     * @return a sentence for each such value
     * @throws TopologyException if an agent would not start for another reason
     */
    public static List<String> requireAccepted(Machine machine, Versions versions, Topology topology) {
        List<String> warnings = new ArrayList<>();
        for (Agent agent : topology.agents()) {
            List<NodeSpec> nodes = topology.nodes(agent).stream()
                    .filter(node -> topology.versions(node).equals(versions))
                    .toList();
            if (nodes.isEmpty()) {
                continue;
            }
            InstalledAgent program = new InstalledAgent(machine, agent, versions.of(agent));
            String wouldNot = agent.title() + " " + program.version() + " would not start with this";
            List<String> errors = new ArrayList<>();
            for (Refusal refusal : refusals(program, topology)) {
                if (!program.version().equals(Versions.DEFAULT.of(agent))
                        || refusal.reason() == Reason.SYNTAX
                        || refusal.reason() == Reason.UNKNOWN_KEY) {
                    errors.add(refusal.text());
                } else if (refusal.reason() == Reason.VALUE) {
                    warnings.add(wouldNot + ": " + refusal.text());
                }
            }
            if (errors.isEmpty()) {
                new KeyCheck(topology, agent, program).refusedValues(nodes).ifPresent(errors::add);
            }
            if (!errors.isEmpty()) {
                throw new TopologyException(
                                AgentProfiles.of(topology).orElseThrow().folder(),
                                "settings that the agent accepts",
                                errors.get(0))
                        .saying(wouldNot + ". Correct it:", errors);
            }
        }
        return warnings;
    }

    public static List<Refusal> refusals(InstalledAgent program, Topology topology) {
        return TextCheck.refusals(AgentProfiles.of(topology).orElseThrow(), program.agent(), program);
    }
}
