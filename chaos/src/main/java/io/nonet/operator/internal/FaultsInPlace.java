package io.nonet.operator.internal;

import io.nonet.chaos.ActiveFault;
import io.nonet.chaos.Fault;
import io.nonet.chaos.MachineFault;
import io.nonet.chaos.ProcessFault;
import io.nonet.chaos.internal.fault.Drift;
import io.nonet.chaos.internal.fault.FaultInjector;
import io.nonet.chaos.link.Scope;
import io.nonet.chaos.link.Way;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.Service;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.running.AgentSystem;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.TopologyException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The injected faults that are still in effect on the nodes. It tells which agents they stop or cut off, without asking any agent.
 *
 * @param warnings about the other active faults
 */
public record FaultsInPlace(List<ActiveFault> faults, List<String> warnings) {
    static final FaultsInPlace NONE = new FaultsInPlace(List.of(), List.of());

    /** Asks the machines, and none of their agents. Asks nothing if no fault is active. */
    static FaultsInPlace of(RunningCluster cluster) {
        FaultInjector injector = new FaultInjector(cluster);
        List<ActiveFault> active = injector.active();
        if (active.isEmpty()) {
            return NONE;
        }
        List<String> adrift = new ArrayList<>();
        List<Drift> drifts = new ArrayList<>();
        try {
            Parallel.run(List.of(() -> adrift.addAll(injector.adrift()), () -> drifts.addAll(injector.drifts(active))));
        } catch (MachineException | TopologyException | EnvironmentUnusableException e) {
            return new FaultsInPlace(
                    List.of(), List.of("Cannot check whether the faults are still in place: " + e.getMessage()));
        }
        List<ActiveFault> inPlace = new ArrayList<>(active);
        inPlace.removeIf(fault -> adrift.stream().anyMatch(node -> hitsLinksOf(fault.fault(), node)));
        drifts.stream().filter(Drift::lost).map(Drift::fault).forEach(inPlace::remove);
        return new FaultsInPlace(inPlace, warnings(adrift, drifts));
    }

    /**
     * Warnings about nodes that have lost a fault or cannot be checked.
     *
     * @param adrift the nodes that have lost network faults
     * @param drifts the results for all other faults
     */
    public static List<String> warnings(List<String> adrift, List<Drift> drifts) {
        List<String> warnings = new ArrayList<>();
        if (!adrift.isEmpty()) {
            warnings.add("Network faults are no longer in place on " + String.join(", ", adrift)
                    + ", so their proof is out of date. Restore them with nonet faults --reapply, or heal them.");
        }
        for (Drift drift : drifts) {
            String id = drift.fault().id();
            if (drift.lost()) {
                String proof = drift.fault().proof().isPresent() ? ", so its proof is out of date" : "";
                String reason = drift.reason().map(why -> " (" + why + ")").orElse("");
                warnings.add(id + " is no longer in place on " + drift.node() + reason + proof + ". Heal " + id + ".");
            }
            drift.unasked()
                    .ifPresent(why -> warnings.add(
                            "Cannot check whether " + id + " is still in place on " + drift.node() + ": " + why));
        }
        return warnings;
    }

    /** Returns a view of the system that asks no agent which these faults keep from answering. */
    AgentSystem applyTo(AgentSystem system) {
        return system.skipping(
                (caller, node) -> !silencing(caller, node, system.service()).isEmpty());
    }

    /**
     * Returns the faults that leave a caller without an answer from a service.
     *
     * @param caller the name of a node, or of the host
     */
    List<ActiveFault> silencing(String caller, NodeSpec node, Service service) {
        return Stream.concat(halting(node, service).stream(), cutting(caller, node, service).stream())
                .toList();
    }

    /** Returns the faults that keep a service down or frozen. */
    List<ActiveFault> halting(NodeSpec node, Service service) {
        return matching(fault -> breaks(fault, node, service)
                && (fault instanceof MachineFault
                        || (fault instanceof ProcessFault process && process.action() != ProcessFault.Action.RESTART)));
    }

    /** Returns the faults that block the connections of a caller to a service. A connection needs both directions. */
    List<ActiveFault> cutting(String caller, NodeSpec node, Service service) {
        return matching(fault -> fault.linkFault()
                        .filter(links -> links.effect().cuts() && links.scope().protocols() != Scope.Protocols.UDP)
                        .isPresent()
                && covers(fault, service)
                && ways(fault).stream().anyMatch(way -> isBetween(way, caller, node.name())));
    }

    /** Returns the faults of the service itself or its machine, or else those of its traffic. */
    List<ActiveFault> hitting(NodeSpec node, Service service) {
        List<ActiveFault> own = matching(fault -> breaks(fault, node, service));
        return own.isEmpty() ? matching(fault -> covers(fault, service) && hitsLinksOf(fault, node.name())) : own;
    }

    /** Returns the faults of any service on a node. */
    List<ActiveFault> on(NodeSpec node) {
        return matching(fault -> fault.onMachine().filter(node.name()::equals).isPresent());
    }

    /** The end of a problem, such as {@code  (fault f1: kill consul-0/consul)} with its space; empty without faults. */
    static String named(Collection<ActiveFault> causes) {
        return causes.isEmpty()
                ? ""
                : causes.stream()
                        .map(cause ->
                                "fault " + cause.id() + ": " + cause.fault().description())
                        .distinct()
                        .collect(Collectors.joining("; ", " (", ")"));
    }

    private List<ActiveFault> matching(Predicate<Fault> test) {
        return faults.stream().filter(active -> test.test(active.fault())).toList();
    }

    private static boolean breaks(Fault fault, NodeSpec node, Service service) {
        return fault.footprint().breaks().contains(node.name() + "/" + service.label());
    }

    private static boolean covers(Fault fault, Service service) {
        return fault.linkFault()
                .map(links -> links.scope().services())
                .filter(services ->
                        services == Scope.Services.ALL || services.name().equals(service.name()))
                .isPresent();
    }

    private static boolean hitsLinksOf(Fault fault, String node) {
        return ways(fault).stream()
                .anyMatch(way -> way.from().equals(node) || way.to().equals(node));
    }

    private static boolean isBetween(Way way, String one, String other) {
        return (way.from().equals(one) && way.to().equals(other))
                || (way.from().equals(other) && way.to().equals(one));
    }

    private static Set<Way> ways(Fault fault) {
        return fault.linkFault().map(links -> links.partition().ways()).orElse(Set.of());
    }
}
