package io.nonet.cluster;

import io.nonet.support.internal.Implementations;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import io.nonet.topology.TopologyException;
import java.util.List;

/**
 * Adds, removes, replaces and wipes the nodes of a running cluster. Links, certificates, tokens and {@link Cluster#topology} follow. Each
 * method returns once the node's agents answer; call {@code Operator.awaitReady} before the next change, since a new server has no vote
 * at first. While faults are active, use the methods of {@code Operator}, which let the faults follow. A change that would cost a quorum is refused.
 *
 * <p>A {@code TopologyException} or an {@link EnvironmentUnusableException} that refuses a change comes before anything was changed.
 */
public interface NodeChanges {
    static NodeChanges on(Cluster cluster) {
        return Implementations.of(Factory.class, "nonet-procedures").on(cluster);
    }

    /** What {@link #on} finds as a service. */
    interface Factory {
        NodeChanges on(Cluster cluster);
    }

    /** Which address a node has after {@link #replace}. */
    enum Address {
        SAME,
        NEW
    }

    /** What is on its disk after {@link #replace}. */
    enum Data {
        /** Nothing but its configuration. Its agents get new ids. */
        NONE,
        /** All that was. */
        KEPT
    }

    /** Adds a node that has only this role, like the last such node if there is one. Returns it. */
    NodeSpec add(Role role);

    /**
     * Adds a node with the roles, settings, versions and configuration files of another, and the next number in its name. Returns it. If an
     * earlier call was interrupted, this finishes that one.
     */
    NodeSpec add(NodeSpec like);

    /**
     * Removes a node for good. If it works, its tasks are drained and its agents leave; else the others are told that it is gone.
     *
     * @throws TopologyException if it is the last server of Consul or Nomad, or runs Vault
     */
    void remove(NodeSpec node);

    /**
     * Gives a node a new machine. Without its data it first goes as in {@link #remove}.
     *
     * @throws TopologyException if the last server of Consul or Nomad would lose its data, or the node runs Vault
     */
    void replace(NodeSpec node, Address address, Data data);

    /**
     * Deletes the data of Consul and Nomad on these nodes, on all at once, and starts them again. The machines, their addresses, their
     * configuration, host volumes and Vault's data stay. Wiping all servers of a system leaves it empty.
     */
    void wipe(List<NodeSpec> nodes);
}
