package io.nonet.cluster.internal;

import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import java.util.Optional;

/**
 * A node that was selected by one of the node selectors, such as {@code consul-0} or {@code leader:consul}.
 *
 * @param role that by which it was chosen, such as Consul server for {@code leader:consul}; empty if the word has none
 */
public record NamedNode(NodeSpec node, Optional<Role> role) {
    public NamedNode(NodeSpec node) {
        this(node, Optional.empty());
    }

    public String name() {
        return node.name();
    }

    /** The agent of its role. Without a role it is Nomad where that runs, else Consul. */
    public Agent agent() {
        return role.orElseGet(node::role).runsNomad() ? Agent.NOMAD : Agent.CONSUL;
    }
}
