package io.nonet.chaos.internal.schedule;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import io.nonet.chaos.Fault;
import io.nonet.chaos.internal.schedule.Schedule.Entry;
import io.nonet.chaos.link.Way;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Topology;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Checks which faults can be active at the same time. Some cannot, because one of them could not be injected or verified:
 *
 * <ul>
 *   <li>Each agent has at most one fault at a time. On a Nomad client only one agent has a fault at a time, because its Nomad agent
 *       starts only if its Consul agent answers.
 *   <li>Each network fault affects at least one pair of nodes that no other fault affects. Faults that are measured, such as latency
 *       and loss, share no pair with others.
 *   <li>Network faults are verified with agents that answer. So these agents may fail only after the network fault has begun, and must
 *       work again before it ends.
 * </ul>
 */
public record Overlaps(Topology topology) {
    public Overlaps {
        requireNonNull(topology, "topology");
    }

    /** Why a schedule cannot run as it is, for the first entry with a problem; empty if it can. */
    public Optional<String> problem(Schedule schedule) {
        List<Entry> entries = schedule.entries();
        for (int i = 0; i < entries.size(); i++) {
            Optional<String> problem = problem(entries.subList(0, i), entries.get(i));
            if (problem.isPresent()) {
                int number = i + 1;
                return problem.map(why -> "fault " + number + ": " + why);
            }
        }
        return Optional.empty();
    }

    /** Why a fault cannot be added to these earlier ones; empty if it can. */
    Optional<String> problem(List<Entry> earlier, Entry added) {
        List<Entry> during = earlier.stream()
                .filter(entry -> entry.end().compareTo(added.at()) > 0)
                .toList();
        return during.stream()
                .flatMap(other -> exclusion(other, added).stream())
                .findFirst()
                .or(() -> hidingProblem(during, added));
    }

    /** Why one fault rules out the other, by the agents that they break and the links that they affect. */
    private Optional<String> exclusion(Entry other, Entry added) {
        String known = other.fault().description();
        Fault.Footprint current = other.fault().footprint();
        Fault.Footprint wanted = added.fault().footprint();
        for (String broken : current.breaks()) {
            if (wanted.needs().contains(broken)) {
                return Optional.of("it can only be verified with " + broken + ", which has the fault " + known);
            }
            if (wanted.breaks().stream().anyMatch(agent -> excludes(broken, agent))) {
                return Optional.of("its agent, or another one that it needs, has the fault " + known);
            }
        }
        boolean outlasts = added.end().compareTo(other.end()) > 0;
        if (outlasts && !Collections.disjoint(wanted.breaks(), current.needs())) {
            return Optional.of("it would outlast " + known + ", whose end could then not be verified");
        }
        if (!Collections.disjoint(current.pairs(), wanted.pairs()) && !(current.cuts() && wanted.cuts())) {
            return Optional.of("it shares links with " + known + ", so their effects could not be told apart");
        }
        return Optional.empty();
    }

    /** Whether an agent must not have a fault while the broken one has its fault: it is the same, or both are on one Nomad client. */
    private boolean excludes(String broken, String agent) {
        String node = broken.substring(0, broken.indexOf('/'));
        boolean isClient = topology.nomadClients().stream().map(NodeSpec::name).anyMatch(node::equals);
        return broken.equals(agent) || (isClient && agent.startsWith(node + "/"));
    }

    /** Why a network fault would have no pair of nodes that only it affects. */
    private static Optional<String> hidingProblem(List<Entry> during, Entry added) {
        List<Set<Way>> all = Stream.concat(during.stream(), Stream.of(added))
                .map(entry -> entry.fault().footprint().pairs())
                .toList();
        Map<Way, Long> faults = all.stream().flatMap(Set::stream).collect(groupingBy(way -> way, counting()));
        for (int i = 0; i < all.size(); i++) {
            if (!all.get(i).isEmpty() && all.get(i).stream().allMatch(way -> faults.getOrDefault(way, 0L) > 1)) {
                return Optional.of(
                        i == during.size()
                                ? "other faults already affect all its links"
                                : "it would affect all links of "
                                        + during.get(i).fault().description());
            }
        }
        return Optional.empty();
    }
}
