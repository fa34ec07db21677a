package io.nonet.trial.internal.disturb;

import io.nonet.topology.NodeSpec;
import java.util.List;

/**
 * Clients that a disturbance has taken away.
 *
 * @param name for messages
 */
public record Away(String name, List<NodeSpec> clients) {
    public static Away of(NodeSpec client) {
        return new Away(client.name(), List.of(client));
    }

    public boolean has(String node) {
        return clients.stream().anyMatch(client -> client.name().equals(node));
    }
}
