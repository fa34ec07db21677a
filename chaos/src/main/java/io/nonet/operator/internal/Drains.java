package io.nonet.operator.internal;

import io.nonet.client.nomad.DrainSpec;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.Words;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.TopologyException;
import java.util.List;
import java.util.function.BiConsumer;

/** Drains Nomad clients for the {@code Operator}, and makes them eligible again. */
record Drains(Session session) {
    void drain(DrainSpec how, List<String> words) {
        RunningCluster cluster = session.cluster();
        cluster.currentTopology().require(Agent.NOMAD);
        List<NodeSpec> clients = session.nodes(words);
        List<NodeSpec> others =
                clients.stream().filter(node -> !node.is(Role.NOMAD_CLIENT)).toList();
        if (!others.isEmpty()) {
            throw new TopologyException(
                    "drain",
                    "Nomad clients, which are " + Words.names(cluster.topology().nomadClients()),
                    Words.names(others));
        }
        BiConsumer<NodeSpec, DrainSpec> drain = session.waits() ? cluster::drain : cluster::beginDrain;
        session.withSteps(() -> Parallel.forEach(clients, client -> drain.accept(client, how)));
        session.listener().result((session.waits() ? "Drained " : "Draining ") + Words.names(clients) + ".");
    }

    /** Ends those that Nonet has begun, and no drain of the user's. */
    void end() {
        session.cluster()
                .endDrains()
                .forEach(client -> session.listener().result("also restored: " + client.name() + " is eligible again"));
    }
}
