package io.nonet.trial.internal.disturb;

import io.nonet.topology.NodeSpec;
import java.util.List;

/**
 * The Nomad clients that a disturbance has taken away, for example by a power cut or a drain.
 *
 * @param name for messages
 */
record AbsentClients(String name, List<NodeSpec> clients) {
    static AbsentClients of(NodeSpec client) {
        return new AbsentClients(client.name(), List.of(client));
    }

    boolean has(String node) {
        return clients.stream().anyMatch(client -> client.name().equals(node));
    }
}
