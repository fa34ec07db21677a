package io.nonet.cluster;

import static java.util.Objects.requireNonNull;

import io.nonet.topology.NodeSpec;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The leaders of Consul and Nomad; {@link AgentSystem} finds them.
 *
 * <p>{@code consul} and {@code nomad} return whom all servers name, or all of the given ones; the methods that end in {@code OfMost} whom
 * a majority names, while the others may be down or cut off. All throw {@link NoAgreedLeaderException} if there is no such leader.
 */
public final class Leaders {
    private final Cluster cluster;

    Leaders(Cluster cluster) {
        this.cluster = cluster;
    }

    public NodeSpec consul() {
        return cluster.consulSystem().leader();
    }

    public NodeSpec consul(List<NodeSpec> servers) {
        return cluster.consulSystem().leader(servers);
    }

    public NodeSpec nomad() {
        return cluster.nomadSystem().leader();
    }

    public NodeSpec nomad(List<NodeSpec> servers) {
        return cluster.nomadSystem().leader(servers);
    }

    public NodeSpec consulOfMost() {
        return cluster.consulSystem().majorityLeader();
    }

    public NodeSpec nomadOfMost() {
        return cluster.nomadSystem().majorityLeader();
    }

    /**
     * Waits until most servers follow another leader than this one, and returns it.
     *
     * @throws NotReadyException if they do not within a minute
     */
    public NodeSpec awaitConsulOtherThan(NodeSpec old) {
        return awaitOther(cluster.consulSystem(), old);
    }

    /** The same for Nomad. */
    public NodeSpec awaitNomadOtherThan(NodeSpec old) {
        return awaitOther(cluster.nomadSystem(), old);
    }

    private NodeSpec awaitOther(AgentSystem system, NodeSpec old) {
        AtomicReference<NodeSpec> leader = new AtomicReference<>(old);
        new Procedure(cluster)
                .await(
                        system.agent().title() + " has another leader than " + old.name(),
                        () -> !old.equals(leader.updateAndGet(any -> system.majorityLeader())));
        return requireNonNull(leader.get());
    }
}
