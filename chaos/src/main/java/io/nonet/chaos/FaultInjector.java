package io.nonet.chaos;

import static java.util.Objects.requireNonNull;

import io.nonet.chaos.link.LinkControl;
import io.nonet.chaos.link.LinkFault;
import io.nonet.chaos.link.Partition;
import io.nonet.chaos.link.TaskOrder;
import io.nonet.chaos.link.Way;
import io.nonet.chaos.link.internal.LinkException;
import io.nonet.chaos.link.internal.TaskTraffic;
import io.nonet.client.vault.VaultClient;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.NotReadyException;
import io.nonet.cluster.Readiness;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Parallel;
import io.nonet.observe.FaultStage;
import io.nonet.observe.Observation;
import io.nonet.observe.internal.Repair;
import io.nonet.topology.Link;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Role;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Injects faults, keeps them in the cluster's journal, and heals them. For Nonet's own modules only; users have {@link Chaos}. Several
 * processes may each have one for the same cluster. Thread-safe.
 */
public class FaultInjector {
    final Cluster cluster;
    final FaultJournal journal;
    final LinkControl linkControl;

    FaultInjector(Cluster cluster) {
        this.cluster = requireNonNull(cluster, "cluster");
        this.journal = new FaultJournal(ClusterDirectory.of(cluster));
        this.linkControl = new LinkControl(cluster);
    }

    public static FaultInjector on(Cluster cluster) {
        return new FaultInjector(cluster);
    }

    /** See {@link Chaos#inject}. */
    public Injection inject(Fault fault) {
        return injectAll(List.of(fault)).each().get(0);
    }

    /** See {@link Chaos#injectAll}. */
    public Injections injectAll(List<? extends Fault> faults) {
        Map<Fault, Mechanism> mechanisms = new LinkedHashMap<>();
        faults.forEach(fault -> mechanisms.computeIfAbsent(adaptToKernel(fault), this::mechanism));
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
    private Injections recordAndInject(Map<Fault, Mechanism> mechanisms) {
        List<Injection> recorded = new ArrayList<>();
        Set<Injection> inPlace = ConcurrentHashMap.newKeySet();
        Consumer<Injection> strike = injection -> {
            injection.mechanism.inject();
            inPlace.add(injection);
            injection.record(FaultStage.INJECTED, injection.fault().deed());
        };
        try {
            List<Injection> onNodes = new ArrayList<>();
            mechanisms.forEach((fault, mechanism) -> {
                if (fault instanceof ServiceFault) {
                    // Only now: the same calls can have only one fault, also among these.
                    mechanism.checkBefore();
                }
                long orderedAt = cluster.timeline().nanos();
                ActiveFault added = journal.add(fault, cluster.timeline().instant());
                mechanism.id = added.id();
                Injection injection = new Injection(this, added, mechanism, orderedAt);
                recorded.add(injection);
                if (fault instanceof NodeFault) {
                    onNodes.add(injection);
                } else {
                    // It takes the journal's other faults of traffic to be in place.
                    strike.accept(injection);
                }
            });
            Parallel.forEach(onNodes, strike);
            return new Injections(recorded);
        } catch (RuntimeException e) {
            throw undo(recorded, inPlace, e);
        }
    }

    /** Heals what a failed injection has left; returns the exception for the caller. */
    private RuntimeException undo(List<Injection> recorded, Set<Injection> inPlace, RuntimeException cause) {
        List<String> failed = new ArrayList<>();
        StringBuilder left = new StringBuilder();
        for (Injection injection : recorded) {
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

    /** Creates the mechanism that injects, proves and heals a fault. Tests override it with fakes. */
    Mechanism mechanism(Fault fault) {
        return fault.mechanism(this);
    }

    /** The active faults of all processes, oldest first. */
    public List<ActiveFault> active() {
        return journal.read();
    }

    /** The fault that keeps a Nomad client from starting: it waits for its Consul agent and its Docker engine. */
    Optional<ActiveFault> blockerOfNomad(NodeSpec node) {
        return active().stream()
                .filter(other -> node.is(Role.NOMAD_CLIENT)
                        && other.fault() instanceof ProcessFault process
                        && process.node().equals(node.name())
                        && (process.service() == Service.CONSUL || process.service() == Service.DOCKERD))
                .findFirst();
    }

    /** The active network faults by id, oldest first, in a new map. */
    Map<String, LinkFault> linkFaults() {
        Map<String, LinkFault> faults = new LinkedHashMap<>();
        for (ActiveFault active : journal.read()) {
            linksOf(active.fault()).ifPresent(links -> faults.put(active.id(), links));
        }
        return faults;
    }

    /** What a fault does to the links between agents; empty if it is no fault of the network. */
    public static Optional<LinkFault> linksOf(Fault fault) {
        if (fault instanceof TaskPartition partition) {
            return Optional.of(partition.links());
        }
        return fault instanceof NetworkFault network ? Optional.of(network.links()) : Optional.empty();
    }

    /** The injection with this id, which may be of another process; empty if there is none. */
    public Optional<Injection> injection(String id) {
        return active().stream()
                .filter(fault -> fault.id().equals(id))
                .findFirst()
                .map(this::injection);
    }

    Injection injection(ActiveFault active) {
        return new Injection(this, active, mechanism(active), cluster.timeline().nanos());
    }

    Mechanism mechanism(ActiveFault active) {
        Mechanism mechanism = mechanism(active.fault());
        mechanism.id = active.id();
        return mechanism;
    }

    /**
     * The nodes whose links do not match the active faults, in node order. The faults' proofs are out of date there, for example because
     * a node's Toxiproxy was reset. {@link #reapply} repairs this.
     */
    public List<String> adrift() {
        return linkControl.adrift(linkFaults());
    }

    /**
     * Runs calls of {@link io.nonet.cluster.NodeChanges}, and lets the active faults follow. A fault of a node's machine or agent ends with
     * that machine. Afterwards a network fault holds for a node's new machine and address, loses the nodes that are gone, and spares those that are new.
     *
     * @param nodes those that are removed, replaced or wiped
     * @throws UnsupportedFaultException if a fault of a service is active; nothing was changed
     */
    public void following(List<NodeSpec> nodes, Runnable change) {
        for (ActiveFault active : active()) {
            if (active.fault() instanceof ServiceFault) {
                throw new UnsupportedFaultException("The fault " + active.id()
                        + " of a service cannot follow a change of the nodes. Heal it first.");
            }
        }
        boolean hadLinkFaults = !linkFaults().isEmpty();
        try {
            change.run();
        } catch (NotReadyException e) {
            // The machines may be new although an agent is late.
            if (Machine.all(cluster).size() == cluster.topology().nodes().size()) {
                follow(nodes, hadLinkFaults);
            }
            throw e;
        }
        follow(nodes, hadLinkFaults);
    }

    private void follow(List<NodeSpec> nodes, boolean hadLinkFaults) {
        journal.locked(() -> update(nodes.stream().map(NodeSpec::name).toList()));
        if (hadLinkFaults) {
            reapply();
            Parallel.forEach(
                    new TaskTraffic(cluster).clients(),
                    client -> TaskTraffic.keepOnly(
                            client, active().stream().map(ActiveFault::id).toList()));
            for (ActiveFault active : active()) {
                if (active.fault() instanceof TaskPartition partition) {
                    TaskOrder order = partition.order(this);
                    order.install();
                    order.apply(active.id());
                }
            }
        }
    }

    /** Takes out of the journal what has ended with these nodes' machines, or with nodes that are gone. Returns the rest. */
    private List<ActiveFault> update(List<String> changed) {
        List<ActiveFault> known = journal.read();
        List<ActiveFault> left = known.stream()
                .flatMap(active -> afterChange(active, changed).stream())
                .toList();
        if (!left.equals(known)) {
            journal.write(left);
        }
        return left;
    }

    private Optional<ActiveFault> afterChange(ActiveFault active, List<String> changed) {
        Predicate<String> exists = name -> name.equals(Link.HOST)
                || cluster.topology().nodes().stream()
                        .anyMatch(node -> node.name().equals(name));
        Optional<LinkFault> ofLinks = linksOf(active.fault());
        if (ofLinks.isPresent()) {
            LinkFault links = ofLinks.get();
            Set<Way> ways = links.partition().ways().stream()
                    .filter(way -> exists.test(way.from()) && exists.test(way.to()))
                    .collect(Collectors.toSet());
            return Optional.of(ways)
                    .filter(left -> !left.isEmpty())
                    .map(left -> new LinkFault(
                            new Partition(links.partition().description(), left), links.scope(), links.effect()))
                    .map(left -> new ActiveFault(
                            active.id(),
                            active.fault() instanceof TaskPartition ? new TaskPartition(left) : new NetworkFault(left),
                            active.since(),
                            active.proof()));
        }
        return active.fault() instanceof NodeFault fault
                        && (!exists.test(fault.node())
                                || (changed.contains(fault.node())
                                        && mechanism(active).isLost()))
                ? Optional.empty()
                : Optional.of(active);
    }

    /** Makes all links match the active faults again; see {@link #adrift}. */
    public void reapply() {
        journal.locked(() -> {
            linkControl.force(linkFaults());
            return linkControl;
        });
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
                return new TaskTraffic(cluster)
                        .losses(active.id()).entrySet().stream()
                                .map(loss -> new Drift(
                                        active, loss.getKey(), true, Optional.empty(), Optional.of(loss.getValue())))
                                .findFirst()
                                .orElseGet(() -> new Drift(active, "the clients", false, Optional.empty()));
            }
            NodeMechanism mechanism = (NodeMechanism) mechanism(active);
            String node = mechanism.machine.node().name();
            try {
                return new Drift(active, node, mechanism.isLost(), Optional.empty());
            } catch (MachineException | EnvironmentUnusableException e) {
                return new Drift(active, node, false, Optional.of(String.valueOf(e.getMessage())));
            }
        });
    }

    /** See {@link Chaos#healAll}. */
    public Healed healAll() {
        return new HealAll(false).run();
    }

    /** Starts a cluster that was stopped: like {@link #healAll}, but it starts all machines even if repair is disabled. */
    public Healed startAndHealAll() {
        return new HealAll(true).run();
    }

    /** Heals everything once: the faults in the journal, and whatever else keeps machines from working. */
    private final class HealAll {
        private static final String RESTORE = "restore what no recorded fault has broken";

        /** What was wrong although no fault in the journal caused it, such as {@code consul-0 was off}. */
        private final List<String> leftovers = Collections.synchronizedList(new ArrayList<>());

        /** The mechanisms that verify that the leftovers work again. */
        private final List<Mechanism> leftoverChecks = Collections.synchronizedList(new ArrayList<>());

        private final List<String> failures = Collections.synchronizedList(new ArrayList<>());

        private final boolean repairs = !Repair.isDisabled(cluster.timeline());
        private final boolean startsAll;

        /** The leftovers that the caller has asked to fix. They do not count as repairs by Nonet. */
        private final List<String> ordered = new ArrayList<>();

        HealAll(boolean startsAll) {
            this.startsAll = startsAll;
        }

        Healed run() {
            List<Injection> healed = journal.locked(this::heal);
            new Injections(healed).forEach(injection -> attempt(injection::awaitHealed));
            Runnable verify = () -> leftoverChecks.forEach(mechanism -> attempt(mechanism::awaitHealed));
            List<String> repaired =
                    leftovers.stream().filter(found -> !ordered.contains(found)).toList();
            if (repaired.isEmpty()) {
                verify.run();
            } else {
                Repair.perform(cluster.timeline(), RESTORE + ": " + String.join(", ", repaired), verify);
            }
            if (!repairs) {
                List<String> halted = Readiness.of(cluster).halted();
                Repair.leaveOut(
                        cluster.timeline(), RESTORE + (halted.isEmpty() ? "" : ": " + String.join(", ", halted)));
            }
            if (!failures.isEmpty()) {
                throw new FaultException("Not everything could be healed: " + String.join("; ", failures));
            }
            return new Healed(healed.size(), leftovers);
        }

        /** Returns the faults in the journal that were healed. */
        private List<Injection> heal() {
            // A removal may have been killed before the faults of its node were taken out.
            List<ActiveFault> known = update(List.of());
            // Machines first: services cannot be repaired while their machine is off.
            List<Machine> off = Machine.allOff(cluster);
            Parallel.map(off, machine -> attempt(() -> start(machine, known)));
            if (startsAll) {
                ordered.addAll(leftovers);
            }
            List<Injection> healed = Collections.synchronizedList(new ArrayList<>());
            new Injections(known.stream().map(FaultInjector.this::injection).toList()).forEach(injection -> {
                if (attempt(injection.mechanism::heal)) {
                    journal.remove(injection.id());
                    injection
                            .mechanism
                            .vacuity()
                            .ifPresent(why ->
                                    cluster.timeline().record(Observation.Step.warning(injection.id() + ": " + why)));
                    injection.record(FaultStage.HEALED, "healed together with all others");
                    healed.add(injection);
                }
            });
            if (!repairs) {
                return healed;
            }
            List<Machine> on = new ArrayList<>(Machine.all(cluster));
            on.removeAll(off);
            Parallel.map(on, machine -> attempt(() -> repairServices(machine)));
            List<String> faulty = new ArrayList<>();
            boolean isKnown = attempt(() -> linkControl.clear(faulty::add));
            faulty.forEach(node -> leftovers.add("the links of " + node + " still had faults"));
            attempt(() -> {
                List<String> adrift = isKnown && faulty.isEmpty() ? List.of() : linkControl.adrift(Map.of());
                if (!adrift.isEmpty()) {
                    throw new FaultException("links still have faults on " + String.join(", ", adrift));
                }
            });
            return healed;
        }

        /** Starts a machine that is off, with all its services. */
        private void start(Machine machine, List<ActiveFault> known) {
            MachineFault off = new MachineFault(machine.node().name());
            boolean isFault = known.stream().anyMatch(fault -> fault.fault().equals(off));
            if (!isFault && !repairs && !startsAll) {
                return;
            }
            Mechanism mechanism = off.mechanism(FaultInjector.this);
            mechanism.heal();
            if (!isFault) {
                leftovers.add(off.node() + " was off");
                leftoverChecks.add(mechanism);
            }
        }

        private void repairServices(Machine machine) {
            List<Service> services = Service.of(cluster.topology(), machine.node());
            // Traces end first: a process that is traced cannot be resumed.
            List<String> ended = machine.exec(NodeMechanism.COMMAND, List.of("sh", "-c", AgentFault.endLeftovers()))
                    .stdout()
                    .lines()
                    .toList();
            for (Service service : services) {
                String name = service.label() + " ";
                ended.stream()
                        .filter(line -> line.startsWith(name))
                        .forEach(line -> addLeftover(machine, service, line.substring(name.length())));
            }
            Map<Service, String> revived = machine.services().revive(services);
            revived.forEach((service, state) -> addLeftover(machine, service, "was " + state));
            if (TaskTraffic.keepOnly(machine, List.of())) {
                leftovers.add("the tasks of " + machine.node().name() + " still had faults");
            }
            if (services.contains(Service.VAULT) && cluster.vault().is(VaultClient.State.SEALED)) {
                cluster.vault().unseal();
                addLeftover(machine, Service.VAULT, "was sealed");
            }
        }

        private void addLeftover(Machine machine, Service service, String state) {
            ProcessFault fault = new ProcessFault(machine.node().name(), service, ProcessFault.Action.KILL);
            leftovers.add(fault.targets().get(0) + " " + state);
            leftoverChecks.add(fault.mechanism(FaultInjector.this));
        }

        /** Notes a failure, so that the other repairs go on; returns whether there was none. */
        private boolean attempt(Runnable repair) {
            try {
                repair.run();
                return true;
            } catch (FaultException | LinkException | MachineException | ConditionTimeoutException e) {
                failures.add(e.getMessage());
                return false;
            }
        }
    }
}
