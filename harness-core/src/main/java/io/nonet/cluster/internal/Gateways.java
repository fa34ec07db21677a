package io.nonet.cluster.internal;

import io.nonet.topology.Topology;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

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

        /** Whether it accepts connections. It sees the one that tries that. */
        default boolean accepts() {
            try {
                connect().close();
                return true;
            } catch (IOException e) {
                return false;
            }
        }

        /**
         * Whether it may have closed its port. This is asked several times a second, so the target must not notice it.
         *
         * @param hadSilentCall whether a connection has ended since the last call, without a byte from the target
         */
        default boolean mayBeClosed(boolean hadSilentCall) {
            return false;
        }
    }

    /**
     * An open gateway, with its address on the cluster's network. It refuses connections while its target does.
     *
     * @param sinceFirstRefusal how long ago it first found the target's port closed
     */
    record Gateway(String address, BooleanSupplier isOpen, Supplier<Optional<Duration>> sinceFirstRefusal) {}

    /**
     * Opens a gateway, and returns once the nodes can connect to it, also offline. So can nodes that come later.
     *
     * @throws IllegalArgumentException if another process has one of this name
     */
    Gateway openGateway(Topology topology, String name, int port, Target target);

    /** Removes all gateways of a cluster, also those of other processes. */
    void removeGateways(Topology topology);
}
