package io.nonet.chaos.internal.fault;

import io.nonet.chaos.ActiveFault;
import io.nonet.chaos.Chaos;
import io.nonet.chaos.Fault;
import io.nonet.chaos.FaultException;
import io.nonet.chaos.Healed;
import io.nonet.chaos.Injection;
import io.nonet.chaos.Injections;
import io.nonet.chaos.MachineFault;
import io.nonet.chaos.NetworkFault;
import io.nonet.chaos.NodeFault;
import io.nonet.chaos.ProcessFault;
import io.nonet.chaos.ServiceFault;
import io.nonet.chaos.TaskPartition;
import io.nonet.chaos.UnsupportedFaultException;
import io.nonet.chaos.link.Effect;
import io.nonet.chaos.link.LinkFault;
import io.nonet.chaos.link.Partition;
import io.nonet.chaos.link.Scope;
import io.nonet.chaos.link.internal.LinkControl;
import io.nonet.chaos.link.internal.TaskTraffic;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.Endpoint;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.observe.FaultStage;
import io.nonet.observe.Observation;
import io.nonet.topology.Agent;
import io.nonet.topology.Link;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Injects faults into one cluster, and heals them. It also has what commands need beyond the API. Thread-safe. */
public final class FaultInjector implements Chaos {
    private final RunningCluster cluster;
    final FaultJournal journal;
    private final LinkControl linkControl;
    final InjectedFaults faults;

    public FaultInjector(RunningCluster cluster) {
        this(cluster, UnaryOperator.identity());
    }

    /** @param standIn lets a test put fakes in the place of the real mechanisms */
    FaultInjector(RunningCluster cluster, UnaryOperator<Function<Fault, Mechanism>> standIn) {
        this.cluster = cluster;
        this.journal = new FaultJournal(cluster.directory());
        this.linkControl = new LinkControl(cluster, cluster.machines());
        this.faults = new InjectedFaults(
                cluster,
                cluster.clients(),
                cluster.systems(),
                cluster.readiness(),
                journal,
                standIn.apply(
                        new Mechanisms(cluster, cluster.machines(), cluster.systems(), journal, linkControl)::of));
    }

    /** Lets {@link Chaos#on} find this class. */
    public static final class Provider implements Chaos.Factory {
        @Override
        public Chaos on(Cluster cluster) {
            return new FaultInjector(RunningCluster.of(cluster));
        }
    }

    @Override
    public Injection inject(Fault fault) {
        return injectAll(List.of(fault)).each().get(0);
    }

    @Override
    public Injections injectAll(List<? extends Fault> faults) {
        Map<Fault, Mechanism> mechanisms = new LinkedHashMap<>();
        faults.forEach(fault -> mechanisms.computeIfAbsent(adaptToKernel(fault), this.faults::mechanism));
        mechanisms.values().forEach(Mechanism::checkApplies);
        List<Fault> supported = List.copyOf(mechanisms.keySet());
        requireSeparate(supported);
        List<Mechanism> onNodes = new ArrayList<>();
        mechanisms.forEach((fault, mechanism) -> {
            if (fault instanceof NodeFault) {
                onNodes.add(mechanism);
            } else if (!(fault instanceof ServiceFault)) {
                // Not under the lock: probing links takes a while, and a link can have several faults.
                mechanism.checkBefore();
            }
        });
        return journal.lockedFor(supported, () -> {
            // Under the lock: a process or machine can have only one fault.
            Parallel.forEach(onNodes, Mechanism::checkBefore);
            return recordAndInject(mechanisms);
        });
    }

    private static void requireSeparate(List<Fault> faults) {
        Set<String> broken = new HashSet<>();
        for (Fault fault : faults) {
            for (String agent : fault.footprint().breaks()) {
                if (fault instanceof NodeFault && !broken.add(agent)) {
                    throw new UnsupportedFaultException("Two of these faults would hit " + agent + ". Leave one out.");
                }
            }
        }
    }

    /** Records each fault before it injects it, so that other processes can heal it if this one is killed. */
    private InjectionGroup recordAndInject(Map<Fault, Mechanism> mechanisms) {
        List<FaultInjection> recorded = new ArrayList<>();
        Set<FaultInjection> inPlace = ConcurrentHashMap.newKeySet();
        Consumer<FaultInjection> strike = injection -> {
            injection.mechanism.inject();
            inPlace.add(injection);
            injection.record(FaultStage.INJECTED, injection.fault().deed());
        };
        try {
            List<FaultInjection> onNodes = new ArrayList<>();
            mechanisms.forEach((fault, mechanism) -> {
                if (fault instanceof ServiceFault) {
                    // Only now: the same calls can have only one fault, also among these.
                    mechanism.checkBefore();
                }
                long orderedAt = cluster.timeline().nanos();
                ActiveFault added = journal.add(fault, cluster.timeline().instant());
                mechanism.id = added.id();
                FaultInjection injection = new FaultInjection(
                        cluster,
                        cluster.clients(),
                        cluster.systems(),
                        cluster.readiness(),
                        journal,
                        added,
                        mechanism,
                        orderedAt);
                recorded.add(injection);
                if (fault instanceof NodeFault) {
                    onNodes.add(injection);
                } else {
                    // It takes the journal's other faults of traffic to be in place.
                    strike.accept(injection);
                }
            });
            Parallel.forEach(onNodes, strike);
            return new InjectionGroup(recorded);
        } catch (RuntimeException e) {
            throw undo(recorded, inPlace, e);
        }
    }

    /** Heals what a failed injection has left; returns the exception for the caller. */
    private RuntimeException undo(List<FaultInjection> recorded, Set<FaultInjection> inPlace, RuntimeException cause) {
        List<String> failed = new ArrayList<>();
        StringBuilder left = new StringBuilder();
        for (FaultInjection injection : recorded) {
            try {
                if (inPlace.contains(injection)) {
                    injection.healUnderLock();
                } else {
                    failed.add(injection.fault().description());
                    injection.mechanism.heal();
                    journal.remove(injection.id());
                }
            } catch (RuntimeException second) {
                cause.addSuppressed(second);
                // The fault stays in the journal, so that it can be healed later.
                left.append(" Parts of it may still be in place; heal " + injection.id() + ".");
            }
        }
        return failed.isEmpty()
                ? cause
                : new FaultException(
                        "Cannot inject " + String.join(", ", failed) + ": " + cause.getMessage() + left, cause);
    }

    private Fault adaptToKernel(Fault fault) {
        return fault instanceof NetworkFault network ? new NetworkFault(linkControl.asHere(network.links())) : fault;
    }

    @Override
    public List<ActiveFault> active() {
        return journal.read();
    }

    /**
     * The nodes whose links do not match the active faults, in node order. The faults' proofs are out of date there, for example because
     * a node's Toxiproxy was reset. {@link #reapply} repairs this.
     */
    public List<String> adrift() {
        return linkControl.adrift(journal.linkFaults());
    }

    /**
     * Checks whether faults of processes, disks and machines are still in place; for links use {@link #adrift}. Asks all nodes in
     * parallel.
     */
    public List<Drift> drifts(List<ActiveFault> faults) {
        List<ActiveFault> onNodes = faults.stream()
                .filter(active -> !(active.fault() instanceof NetworkFault))
                .toList();
        return Parallel.map(onNodes, active -> {
            if (!(active.fault() instanceof NodeFault)) {
                return new TaskTraffic(cluster, cluster.machines())
                        .losses(active.id()).entrySet().stream()
                                .map(loss -> new Drift(
                                        active, loss.getKey(), true, Optional.empty(), Optional.of(loss.getValue())))
                                .findFirst()
                                .orElseGet(() -> new Drift(active, "the clients", false, Optional.empty()));
            }
            NodeMechanism<?> mechanism = (NodeMechanism<?>) this.faults.mechanism(active);
            String node = mechanism.machine.node().name();
            try {
                return new Drift(active, node, mechanism.isLost(), Optional.empty());
            } catch (MachineException | EnvironmentUnusableException e) {
                return new Drift(active, node, false, Optional.of(String.valueOf(e.getMessage())));
            }
        });
    }

    @Override
    public Healed healAll() {
        return new HealAll(cluster, cluster.machines(), cluster.readiness(), faults, linkControl, false).run();
    }

    /** Starts a cluster that was stopped: like {@link #healAll}, but it starts all machines even if repair is disabled. */
    public Healed startAndHealAll() {
        return new HealAll(cluster, cluster.machines(), cluster.readiness(), faults, linkControl, true).run();
    }

    @Override
    public Injection isolate(NodeSpec node) {
        return injectAndVerify(
                node,
                TaskPartition.isolating(
                        List.of(node), LinkFault.drop(Partition.isolate(cluster.topology(), node.name()))));
    }

    @Override
    public Injection powerOff(NodeSpec node) {
        return injectAndVerify(node, new MachineFault(node.name()));
    }

    @Override
    public Injection kill(NodeSpec node, Agent agent) {
        return injectAndVerify(node, new ProcessFault(node, Service.of(agent), ProcessFault.Action.KILL));
    }

    @Override
    public Injection kill(Endpoint agent) {
        return kill(agent.node(), agent.agent());
    }

    @Override
    public Injection cutOff(Endpoint agent) {
        return onTheWayTo(
                agent, Partition.halves(List.of(Link.HOST, agent.node().name())), new Effect.Drop());
    }

    @Override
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
        cluster.clients().askServersOtherThan(node);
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

    /** The injection with this id, which may be of another process; empty if there is none. */
    public Optional<Injection> injection(String id) {
        return active().stream()
                .filter(fault -> fault.id().equals(id))
                .findFirst()
                .map(faults::injection);
    }

    /** Makes all links match the active faults again; see {@link #adrift}. */
    public void reapply() {
        new FaultFollowing(cluster, cluster.machines(), faults, linkControl).reapply();
    }

    /**
     * Runs calls of {@link io.nonet.cluster.NodeChanges}, and lets the active faults follow. A fault of a node's machine or agent ends with
     * that machine. Afterwards a network fault holds for a node's new machine and address, loses the nodes that are gone, and spares those that are new.
     *
     * @param nodes those that are removed, replaced or wiped
     * @throws UnsupportedFaultException if a fault of a service is active; nothing was changed
     */
    public void following(List<NodeSpec> nodes, Runnable change) {
        new FaultFollowing(cluster, cluster.machines(), faults, linkControl).during(nodes, change);
    }
}
