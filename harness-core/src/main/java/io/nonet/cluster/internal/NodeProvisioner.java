package io.nonet.cluster.internal;

import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import io.nonet.topology.config.internal.MachineFile;
import io.nonet.topology.internal.Addresses;
import java.util.List;

/**
 * The operations that a {@link Provisioner} offers for adding, removing and moving the nodes of a running cluster ({@code NodeChanges}).
 * All methods throw {@code EnvironmentUnusableException} if the provider refuses.
 */
public interface NodeProvisioner {
    /** The addresses that were last recorded, also of nodes without a machine. */
    Addresses addresses(String cluster);

    /** Checks that a machine can be made for this node, and changes nothing. */
    void check(Topology topology, NodeSpec node);

    /** Records the nodes that a cluster has from now on, for all processes. */
    void record(Topology topology, Addresses addresses);

    /** Creates a node's machine, and starts it with these files. */
    Machine create(Topology topology, NodeSpec node, String address, List<MachineFile> files);

    /** Gives a machine that is off the address that was recorded for it. */
    Machine move(String cluster, NodeSpec node);

    /** Removes a node's machine with its disk; does nothing if there is none. */
    void remove(String cluster, NodeSpec node);
}
