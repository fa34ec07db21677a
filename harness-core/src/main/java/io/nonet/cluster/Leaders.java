package io.nonet.cluster;

import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.List;

/**
 * The leaders of Consul and Nomad; {@code AgentSystem} finds them.
 *
 * <p>{@code consul} and {@code nomad} return whom all servers name, or all of the given ones; the methods that end in {@code OfMost} whom
 * a majority names, while the others may be down or cut off. All throw {@link NoAgreedLeaderException} if there is no such leader.
 */
public interface Leaders {
    NodeSpec consul();

    NodeSpec consul(List<NodeSpec> servers);

    NodeSpec nomad();

    NodeSpec nomad(List<NodeSpec> servers);

    NodeSpec consulOfMost();

    NodeSpec nomadOfMost();

    /**
     * Waits until most servers follow another leader than this one, and returns it.
     *
     * @throws IllegalArgumentException if the node has not led during this test, so that the wait would prove nothing
     * @throws NotReadyException if they do not within a minute, with what they said last; at once if there is no other server, or if
     *     active faults leave no quorum
     */
    NodeSpec awaitConsulOtherThan(NodeSpec old);

    /** Works like the overload above, but with another time limit. */
    NodeSpec awaitConsulOtherThan(NodeSpec old, Duration limit);

    /** Waits until most Nomad servers follow another leader than this one, and returns it. */
    NodeSpec awaitNomadOtherThan(NodeSpec old);

    NodeSpec awaitNomadOtherThan(NodeSpec old, Duration limit);
}
