package io.nonet.trial.internal.disturb;

import io.nonet.scenarios.trial.Disturbance;
import io.nonet.topology.Agent;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import java.util.Optional;

/** Checks whether a topology has the nodes that a {@link Disturbance} needs. Each method returns what is lacking, or nothing. */
public final class NodeNeeds {
    private NodeNeeds() {}

    public static Optional<String> lackIn(Disturbance disturbance, Topology topology) {
        return switch (disturbance) {
            case DRAINED_CLIENT, SEALED_VAULT_DRAIN -> secondClient(topology);
            case LOST_CLIENT, ISOLATED_CLIENT, FROZEN_AGENT, CUT_OFF_CLIENT ->
                secondClient(topology).or(() -> quorumWithoutAClient(topology));
            case ISOLATED_MEMBER -> secondClient(topology).or(() -> clientsThatAreNoServers(topology));
            case REBOOTED_CLIENT, RESTARTED_AGENT -> quorumWithoutAClient(topology);
            case LOST_CONSUL_AGENT, LOST_DATAGRAMS -> consul(topology).or(() -> quorumWithoutAClient(topology));
            case LOST_CONSUL_LEADER, ISOLATED_CONSUL_LEADER, FULL_DISK -> quorumWithoutOne(topology, Agent.CONSUL);
            case LOST_NOMAD_LEADER, ISOLATED_NOMAD_LEADER -> quorumWithoutOne(topology, Agent.NOMAD);
            case LOST_CONSUL -> consul(topology);
            case LOST_NOMAD, DISCONNECTED_CLIENTS -> clientsThatAreNoServers(topology);
            default -> Optional.empty();
        };
    }

    private static Optional<String> consul(Topology topology) {
        return topology.hasConsul() ? Optional.empty() : Optional.of("Consul");
    }

    /** A client to move to. */
    private static Optional<String> secondClient(Topology topology) {
        return atLeast(topology, Role.NOMAD_CLIENT, 2);
    }

    /** Servers that can elect another leader. */
    private static Optional<String> quorumWithoutOne(Topology topology, Agent agent) {
        return (agent == Agent.CONSUL ? consul(topology) : Optional.<String>empty())
                .or(() -> atLeast(topology, agent.servers(), 3));
    }

    /** A fault of a client must not hit the only server. */
    private static Optional<String> quorumWithoutAClient(Topology topology) {
        return topology.agents().stream()
                .filter(agent -> topology.nomadClients().stream().anyMatch(client -> client.is(agent.servers())))
                .flatMap(agent -> quorumWithoutOne(topology, agent).stream())
                .findFirst();
    }

    private static Optional<String> clientsThatAreNoServers(Topology topology) {
        return Optional.of("nomad-clients that are no servers")
                .filter(any -> topology.nomadClients().stream()
                        .anyMatch(client -> client.roles().size() > 1));
    }

    private static Optional<String> atLeast(Topology topology, Role role, int least) {
        return topology.nodes(role).size() < least ? Optional.of(least + " " + role.label() + "s") : Optional.empty();
    }
}
