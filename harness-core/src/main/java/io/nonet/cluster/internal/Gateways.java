package io.nonet.cluster.internal;

import io.nonet.topology.Topology;
import java.io.IOException;
import java.net.Socket;
import java.util.function.BooleanSupplier;

/**
 * Opens gateways: addresses on a cluster's network with one TCP port that leads back to this process, so that tasks can call a test's own
 * servers. A provider that can do so implements this in its provisioner of nodes. A gateway ends with this process, and with the cluster.
 */
public interface Gateways {
    /** The key in the metadata of a Consul service whose address is a gateway. */
    String META = "nonet-exposed";

    /** Where a gateway's connections go. */
    interface Target {
        Socket connect() throws IOException;
    }

    /** An open gateway, with its address on the cluster's network. */
    record Gateway(String address, BooleanSupplier isOpen) {}

    /**
     * Opens a gateway, and returns once the nodes can connect to it, also offline. So can nodes that come later.
     *
     * @throws IllegalArgumentException if another process has one of this name
     */
    Gateway openGateway(Topology topology, String name, int port, Target target);

    /** Removes all gateways of a cluster, also those of other processes. */
    void removeGateways(Topology topology);
}
