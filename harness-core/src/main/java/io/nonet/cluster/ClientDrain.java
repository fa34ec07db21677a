package io.nonet.cluster;

import io.nonet.client.nomad.DrainSpec;
import io.nonet.client.nomad.NodeStub;
import io.nonet.client.nomad.Nodes;
import io.nonet.observe.Observation;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Drains a Nomad client, and waits for the end. */
record ClientDrain(Cluster cluster, NodeSpec client) {
    private static final Duration DEADLINE = Duration.ofMinutes(2);

    void run() {
        run(DEADLINE.plus(Procedure.LIMIT));
    }

    /** @param limit for the wait; Nomad's deadline stays the same */
    void run(Duration limit) {
        if (!client.is(Role.NOMAD_CLIENT)) {
            throw new IllegalArgumentException("Cannot drain " + client.name() + "; the Nomad clients are "
                    + String.join(", ", Readiness.names(cluster.topology().nomadClients())));
        }
        Procedure procedure = new Procedure(cluster);
        procedure.step("drain " + client.name(), () -> {
            procedure.require("Nomad accepts the drain", () -> {
                nodes().drain(registration().id(), DrainSpec.within(DEADLINE));
                return true;
            });
            cluster.timeline()
                    .record(new Observation.NodeState(client.name(), Optional.empty(), Observation.State.DRAINED));
            procedure.lastProblem(limit, this::whatIsLeft, () -> false).ifPresent(problem -> {
                throw new NotReadyException(cluster.name(), limit, List.of(problem));
            });
        });
    }

    private Optional<String> whatIsLeft() {
        NodeStub node = registration();
        List<String> left = nodes().allocations(node.id()).stream()
                .filter(allocation -> !allocation.isEnded())
                .map(allocation -> allocation.name() + " (" + allocation.clientStatus() + ", desired "
                        + allocation.desiredStatus() + ")")
                .toList();
        return node.drain() || !left.isEmpty()
                ? Optional.of(client.name() + " is still being drained, and has the allocations " + left)
                : Optional.empty();
    }

    private NodeStub registration() {
        return nodes().current(client.name())
                .orElseThrow(() -> new MachineException(client.name(), "is not registered with Nomad"));
    }

    private Nodes nodes() {
        return cluster.nomad().nodes();
    }
}
