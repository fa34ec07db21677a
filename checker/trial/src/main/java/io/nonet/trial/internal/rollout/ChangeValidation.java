package io.nonet.trial.internal.rollout;

import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.validation.AgentValidation;
import io.nonet.cluster.internal.validation.InstalledAgent;
import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import io.nonet.topology.internal.KeyCheck;
import io.nonet.topology.internal.TextCheck.Refusal;
import io.nonet.topology.profiles.internal.AgentProfiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Asks an agent's own program whether it would start after a change. */
public final class ChangeValidation {
    private ChangeValidation() {}

    /**
     * Why an agent would not start with the next files, or as the next version. What it says against today's as well is not blamed on new
     * files.
     *
     * @param machine has the program of the next version
     */
    public static Optional<String> refusal(Machine machine, Agent agent, AgentChange change) {
        Topology next = change.to();
        InstalledAgent program =
                new InstalledAgent(machine, agent, next.versions().of(agent));
        List<Refusal> refusals = new ArrayList<>(AgentValidation.refusals(program, next));
        if (!refusals.isEmpty() && !change.changesVersion(agent)) {
            List<Refusal> today = AgentValidation.refusals(program, change.from());
            refusals.removeIf(one -> today.stream().anyMatch(old -> old.words().equals(one.words())));
        }
        return (refusals.isEmpty()
                        ? new KeyCheck(next, agent, program).refusedValues(next.nodes(agent))
                        : Optional.of(refusals.stream().map(Refusal::text).collect(Collectors.joining("; "))))
                .map(words -> agent.title() + " " + program.version() + " would not start with "
                        + AgentProfiles.of(next).orElseThrow().folder() + ": " + words);
    }
}
