package io.nonet.operator.internal;

import io.nonet.operator.Operator;
import io.nonet.operator.internal.CheckedStatus.AgentStatus;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import java.util.List;
import java.util.Optional;

/** The view of a cluster's status that the {@link Operator} returns to users. */
record OperatorStatus(CheckedStatus found) implements Operator.Status {
    @Override
    public boolean isReady() {
        return found.problems().isEmpty();
    }

    @Override
    public List<String> problems() {
        return List.copyOf(found.problems());
    }

    @Override
    public List<String> warnings() {
        return List.copyOf(found.warnings());
    }

    @Override
    public Optional<NodeSpec> leader(Agent agent) {
        return CheckedStatus.leader(found.nodes(), agent);
    }

    @Override
    public List<String> voters(Agent agent) {
        return found.voters().getOrDefault(agent, List.of());
    }

    @Override
    public String of(String node, Agent agent) {
        NodeSpec spec = found.topology().node(node);
        if (!spec.runs(agent)) {
            throw new IllegalArgumentException(node + " does not run " + agent.title());
        }
        return found.nodes().stream()
                .filter(seen -> seen.spec().equals(spec))
                .flatMap(seen -> seen.of(agent).stream())
                .map(AgentStatus::status)
                .findFirst()
                .orElse(CheckedStatus.SILENT);
    }

    @Override
    public String toString() {
        return isReady() ? "ready" : "not ready: " + String.join("; ", problems());
    }
}
