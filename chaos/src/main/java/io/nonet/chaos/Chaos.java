package io.nonet.chaos;

import io.nonet.chaos.link.Effect;
import io.nonet.chaos.link.LinkFault;
import io.nonet.chaos.link.Partition;
import io.nonet.chaos.link.Scope;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.Endpoint;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.ClusterClients;
import io.nonet.observe.Observation;
import io.nonet.topology.Agent;
import io.nonet.topology.Link;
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
 * <p>Faults may overlap; healing one leaves the others in place. Several processes may inject faults into one cluster. Thread-safe.
 */
public final class Chaos {
    private final Cluster cluster;
    private final FaultInjector injector;

    private Chaos(Cluster cluster) {
        this.cluster = cluster;
        this.injector = FaultInjector.on(cluster);
    }

    /** Faults for this cluster, which may have been launched by another process. */
    public static Chaos on(Cluster cluster) {
        return new Chaos(cluster);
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
    public Injection inject(Fault fault) {
        return injector.inject(fault);
    }

    /**
     * Injects several faults, or none if one fails. It checks all targets first, and then hits all agents and machines at the same time.
     * Faults of traffic come just before that, one by one. Otherwise as {@link #inject}.
     *
     * @throws UnsupportedFaultException also if two faults would hit the same agent
     */
    public Injections injectAll(List<? extends Fault> faults) {
        return injector.injectAll(faults);
    }

    /** Drops all traffic between a machine and the rest of the cluster, also that of its tasks. Your tests still reach its agents. */
    public Injection isolate(NodeSpec node) {
        return injectAndVerify(
                node,
                TaskPartition.isolating(
                        List.of(node), LinkFault.drop(Partition.isolate(cluster.topology(), node.name()))));
    }

    /** Cuts the power of a node. Healing starts it again with its data. */
    public Injection powerOff(NodeSpec node) {
        return injectAndVerify(node, new MachineFault(node.name()));
    }

    /** Kills an agent, and keeps it down. Healing starts it again with its data. */
    public Injection kill(NodeSpec node, Agent agent) {
        return injectAndVerify(node, new ProcessFault(node, Service.of(agent), ProcessFault.Action.KILL));
    }

    /** Kills the agent that your application calls, and keeps it down. */
    public Injection kill(Endpoint agent) {
        return kill(agent.node(), agent.agent());
    }

    /**
     * Drops all traffic between this computer and an agent, so that your application's calls hang. The agent stays in its cluster. The
     * test's own calls to this agent hang, too; {@link Cluster#consul()} and {@link Cluster#nomad()} use another server if there is one.
     */
    public Injection cutOff(Endpoint agent) {
        return onTheWayTo(
                agent, Partition.halves(List.of(Link.HOST, agent.node().name())), new Effect.Drop());
    }

    /** Delays all that an agent sends to this computer, by up to 4 s. Otherwise as {@link #cutOff}. */
    public Injection slowDown(Endpoint agent, Duration delay) {
        return onTheWayTo(
                agent,
                Partition.oneWay(List.of(agent.node().name()), List.of(Link.HOST)),
                new Effect.Latency(delay, Duration.ZERO));
    }

    private Injection onTheWayTo(Endpoint endpoint, Partition ways, Effect effect) {
        Agent agent = endpoint.agent();
        if (cluster.topology().nodes(agent.servers()).equals(List.of(endpoint.node()))) {
            cluster.timeline()
                    .record(Observation.Step.warning(endpoint.node().name() + " is the only " + agent.title()
                            + " server, so this fault also hits cluster." + agent.label()
                            + "(). To watch the cluster meanwhile, give the application an agent on another node."));
        }
        return injectAndVerify(
                endpoint.node(),
                NetworkFault.of(ways, new Scope(Scope.Protocols.TCP, Scope.Services.valueOf(agent.name())), effect));
    }

    private Injection injectAndVerify(NodeSpec node, Fault fault) {
        // Also after the healing: a server that was away needs some seconds to find its leader.
        ClusterClients.of(cluster).askServersOtherThan(node);
        Injection injection = inject(fault);
        try {
            injection.awaitEffect();
            return injection;
        } catch (RuntimeException | Error e) {
            try {
                injection.heal();
            } catch (RuntimeException second) {
                e.addSuppressed(second);
            }
            throw e;
        }
    }

    /** The active faults of all processes, oldest first. */
    public List<ActiveFault> active() {
        return injector.active();
    }

    /**
     * Heals all faults, and verifies that they are gone. Also repairs faults that Nonet has no record of: machines that are off, agents
     * that are down or frozen, failing disks, and links with leftover faults. {@link Cluster#disableRepair} turns that off.
     *
     * @throws FaultException if something could not be healed; everything else was
     */
    public Healed healAll() {
        return injector.healAll();
    }
}
