package io.nonet.trial.internal.disturb;

import io.nonet.topology.Agent;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import java.util.Optional;

/** What disturbances need of a topology. Each method says what it lacks; empty if nothing. */
final class NodeNeeds {
    private NodeNeeds() {}

    static Optional<String> consul(Topology topology) {
        return topology.hasConsul() ? Optional.empty() : Optional.of("Consul");
    }

    /** A client to move to. */
    static Optional<String> secondClient(Topology topology) {
        return atLeast(topology, Role.NOMAD_CLIENT, 2);
    }

    /** Servers that can elect another leader. */
    static Optional<String> quorumWithoutOne(Topology topology, Agent agent) {
        return (agent == Agent.CONSUL ? consul(topology) : Optional.<String>empty())
                .or(() -> atLeast(topology, agent.servers(), 3));
    }

    /** A fault of a client must not hit the only server. */
    static Optional<String> quorumWithoutAClient(Topology topology) {
        return topology.agents().stream()
                .filter(agent -> topology.nomadClients().stream().anyMatch(client -> client.is(agent.servers())))
                .flatMap(agent -> quorumWithoutOne(topology, agent).stream())
                .findFirst();
    }

    /** All that it takes to lose a client until the jobs run elsewhere. */
    static Optional<String> spareClient(Topology topology) {
        return secondClient(topology).or(() -> quorumWithoutAClient(topology));
    }

    /** Clients that can be cut off from each other, while all servers reach them. */
    static Optional<String> clientsApart(Topology topology) {
        return secondClient(topology).or(() -> clientsThatAreNoServers(topology));
    }

    static Optional<String> clientsThatAreNoServers(Topology topology) {
        return Optional.of("nomad-clients that are no servers").filter(any -> topology.nomadClients().stream()
                .anyMatch(client -> client.roles().size() > 1));
    }

    private static Optional<String> atLeast(Topology topology, Role role, int least) {
        return topology.nodes(role).size() < least ? Optional.of(least + " " + role.label() + "s") : Optional.empty();
    }
}
