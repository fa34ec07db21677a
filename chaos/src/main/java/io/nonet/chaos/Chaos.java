package io.nonet.chaos;

import io.nonet.cluster.Cluster;
import io.nonet.cluster.Endpoint;
import io.nonet.support.internal.Implementations;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.List;

/**
 * Injects faults into a running cluster, and heals them.
 *
 * <pre>{@code
 * try (Injection cut = Chaos.on(cluster).isolate(cluster.leaders().consul())) {
 *     // the leader is cut off from all other nodes here
 * }
 * }</pre>
 *
 * <p>{@link #inject} takes any fault. The methods for the usual ones, such as {@link #isolate}, also {@linkplain Injection#awaitEffect
 * verify the effect}, and heal a fault that has none. {@linkplain Injection#close Closing} any fault heals it.
 *
 * <p>Faults may overlap; healing one leaves the others in place. Several processes may inject faults into one cluster. Thread-safe. Do not implement this interface: it gains methods.
 */
public interface Chaos {
    /** Faults for this cluster, which may have been launched by another process. */
    static Chaos on(Cluster cluster) {
        return Implementations.of(Factory.class, "nonet-chaos").on(cluster);
    }

    /** What {@link #on} finds as a service. */
    interface Factory {
        Chaos on(Cluster cluster);
    }

    /**
     * Injects a fault. It is in place when this returns; {@link Injection#awaitEffect} verifies its effect. If the machines' kernel
     * cannot delay datagrams, a latency for TCP and UDP affects only TCP.
     *
     * @throws UnsupportedFaultException if the cluster does not support this fault; nothing was changed
     * @throws io.nonet.topology.TopologyException if the cluster has no node of this name; the message lists the nodes
     * @throws FaultException if the target did not work before, or the fault cannot be injected; nothing of it stays in place unless the
     *     message says so
     */
    Injection inject(Fault fault);

    /**
     * Injects several faults, or none if one fails. It checks all targets first, and then hits all agents and machines at the same time.
     * Faults of traffic come just before that, one by one. Otherwise as {@link #inject}.
     *
     * @throws UnsupportedFaultException also if two faults would hit the same agent
     */
    Injections injectAll(List<? extends Fault> faults);

    /** Drops all traffic between a machine and the rest of the cluster, also that of its tasks. Your tests still reach its agents. */
    Injection isolate(NodeSpec node);

    /** Cuts the power of a node. Healing starts it again with its data. */
    Injection powerOff(NodeSpec node);

    /** Kills an agent, and keeps it down. Healing starts it again with its data. */
    Injection kill(NodeSpec node, Agent agent);

    /** Kills the agent that your application calls, and keeps it down. */
    Injection kill(Endpoint agent);

    /**
     * Drops all traffic between this computer and an agent, so that your application's calls hang. The agent stays in its cluster. The
     * test's own calls to this agent hang, too; {@link Cluster#consul()} and {@link Cluster#nomad()} use another server if there is one.
     */
    Injection cutOff(Endpoint agent);

    /** Delays all that an agent sends to this computer, by up to 4 s. Otherwise as {@link #cutOff}. */
    Injection slowDown(Endpoint agent, Duration delay);

    /** The active faults of all processes, oldest first. */
    List<ActiveFault> active();

    /**
     * Heals all faults, and verifies that they are gone. Also repairs faults that Nonet has no record of: machines that are off, agents
     * that are down or frozen, failing disks, and links with leftover faults. {@link Cluster#disableRepair} turns that off.
     *
     * @throws FaultException if something could not be healed; everything else was
     */
    Healed healAll();
}
