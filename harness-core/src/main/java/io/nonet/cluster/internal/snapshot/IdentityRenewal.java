package io.nonet.cluster.internal.snapshot;

import io.nonet.client.nomad.NomadAgent;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.running.AgentSystems;
import io.nonet.cluster.internal.running.Procedure;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.versions.internal.VersionFacts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Renews the node identities of Nomad's clients after a snapshot was restored, so that a key from that snapshot signs them. The servers
 * accept identities from an earlier key only until they restart, and a running client does not recover from that.
 */
final class IdentityRenewal {
    private final List<NodeSpec> clients;
    private final Function<NodeSpec, NomadAgent> agents;
    /** The id of the old identity of each client that was asked. */
    private final Map<NodeSpec, String> old = new ConcurrentHashMap<>();

    IdentityRenewal(List<NodeSpec> clients, Function<NodeSpec, NomadAgent> agents) {
        this.clients = clients;
        this.agents = agents;
    }

    /** Renews the identities, and only warns if that fails, since the clients work for now. */
    static void run(Cluster cluster, AgentSystems systems, Procedure procedure) {
        List<NodeSpec> clients = withIdentities(cluster.topology()).stream()
                .filter(client -> systems.nomad().answers(client))
                .toList();
        if (clients.isEmpty()) {
            return;
        }
        IdentityRenewal renewal =
                new IdentityRenewal(clients, node -> cluster.nomad(node).agent());
        procedure.repair(
                "renew the identities of Nomad's clients",
                () -> procedure
                        .lastProblem(Procedure.LIMIT, renewal::advance, () -> false)
                        .ifPresent(
                                problem -> procedure.warn("Not all of Nomad's clients have new identities: " + problem
                                        + ". If one goes down after the servers have restarted, restart its agent.")));
    }

    static List<NodeSpec> withIdentities(Topology topology) {
        return topology.nomadClients().stream()
                .filter(client -> VersionFacts.CLIENTS_HAVE_IDENTITIES.holdsOn(topology, client)
                        && VersionFacts.CLIENTS_HAVE_IDENTITIES.holdsOnAllServers(topology))
                .toList();
    }

    /** Asks each client once, and returns what is still missing. A client renews with its next heartbeat. */
    Optional<String> advance() {
        for (NodeSpec client : clients) {
            if (!old.containsKey(client)) {
                String id = agents.apply(client).identityId();
                agents.apply(client).renewIdentity();
                old.put(client, id);
            }
        }
        return clients.stream()
                .filter(client -> agents.apply(client).identityId().equals(old.get(client)))
                .findFirst()
                .map(client -> client.name() + " still has its old one");
    }
}
