package io.nonet.chaos.internal.fault;

import io.nonet.chaos.ActiveFault;
import io.nonet.chaos.Fault;
import io.nonet.chaos.NetworkFault;
import io.nonet.chaos.NodeFault;
import io.nonet.chaos.TaskPartition;
import io.nonet.chaos.link.LinkFault;
import io.nonet.chaos.link.Partition;
import io.nonet.chaos.link.Way;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.running.AgentSystems;
import io.nonet.cluster.internal.running.ClusterClients;
import io.nonet.cluster.internal.running.Readiness;
import io.nonet.topology.Link;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The faults in a cluster's journal, with the means to work on each.
 *
 * @param mechanisms makes a new mechanism for a fault
 */
record InjectedFaults(
        Cluster cluster,
        ClusterClients clients,
        AgentSystems systems,
        Readiness readiness,
        FaultJournal journal,
        Function<Fault, Mechanism> mechanisms) {
    Mechanism mechanism(Fault fault) {
        return mechanisms.apply(fault);
    }

    Mechanism mechanism(ActiveFault active) {
        Mechanism mechanism = mechanism(active.fault());
        mechanism.id = active.id();
        return mechanism;
    }

    FaultInjection injection(ActiveFault active) {
        return new FaultInjection(
                cluster,
                clients,
                systems,
                readiness,
                journal,
                active,
                mechanism(active),
                cluster.timeline().nanos());
    }

    /** Takes out of the journal what has ended with these nodes' machines, or with nodes that are gone. Returns the rest. */
    List<ActiveFault> update(List<String> changed) {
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
        Optional<LinkFault> ofLinks = active.fault().linkFault();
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
}
