package io.nonet.cli.internal.export;

import io.nonet.observe.Observation;
import io.nonet.observe.Observation.AllocationChanged;
import io.nonet.observe.Observation.LeaderChanged;
import io.nonet.observe.Observation.MembersChanged;
import io.nonet.observe.Observation.NodeRegistered;
import io.nonet.observe.TimedObservation;
import io.nonet.topology.Agent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The state of a cluster at one time, as far as the record of its commands shows it. */
final class ClusterState {
    static final String RUNNING = "running";

    private final Map<Agent, TimedObservation<LeaderChanged>> leaders = new EnumMap<>(Agent.class);
    private final Map<String, String> members = new TreeMap<>();
    private final Map<String, NodeRegistered> clients = new TreeMap<>();

    /** Oldest first. */
    private final Map<String, AllocationChanged> allocations = new LinkedHashMap<>();

    /** @param history in the order of time */
    ClusterState(List<TimedObservation<?>> history, Instant time) {
        history.stream().takeWhile(seen -> !seen.time().isAfter(time)).forEach(this::add);
    }

    private void add(TimedObservation<?> seen) {
        Observation change = seen.observation();
        if (change instanceof LeaderChanged leader && leader.seenBy().isEmpty()) {
            leaders.put(
                    Agent.valueOf(leader.system().name()), new TimedObservation<>(seen.time(), seen.nanos(), leader));
        } else if (change instanceof MembersChanged pool && pool.system().name().equals(Agent.CONSUL.name())) {
            members.clear();
            members.putAll(pool.members());
        } else if (change instanceof NodeRegistered client) {
            clients.put(client.node(), client);
        } else if (change instanceof AllocationChanged allocation) {
            allocations.put(allocation.allocation(), allocation);
        }
    }

    /** Empty if there is none, or if the record does not know. */
    Optional<String> leader(Agent agent) {
        return Optional.ofNullable(leaders.get(agent))
                .flatMap(seen -> seen.observation().leader());
    }

    /** Since when it has this leader, or none; empty if the record does not know. */
    Optional<Instant> lastElection(Agent agent) {
        return Optional.ofNullable(leaders.get(agent)).map(TimedObservation::time);
    }

    /** The members that Consul's leader has lost, or the clients that are down for Nomad. */
    Set<String> down(Agent agent) {
        Set<String> down = new TreeSet<>();
        if (agent == Agent.NOMAD) {
            clients.values().stream()
                    .filter(client -> Set.of("down", "disconnected").contains(client.status()))
                    .forEach(client -> down.add(client.node()));
        } else if (leader(agent).isPresent()) {
            down.addAll(members.keySet());
            down.removeIf(node -> !Set.of("failed", "left").contains(members.get(node)));
        }
        return down;
    }

    /** Whether it has its leaders, all its members, and only clients that take work. */
    boolean isWhole() {
        return leaders.keySet().stream().allMatch(agent -> leader(agent).isPresent())
                && members.values().stream().allMatch("alive"::equals)
                && clients.values().stream().allMatch(client -> client.status().equals("ready") && client.eligible());
    }

    /** By their groups, and then by age. */
    List<AllocationChanged> allocations() {
        List<AllocationChanged> all = new ArrayList<>(allocations.values());
        all.sort(Comparator.comparing(AllocationChanged::group));
        return all;
    }

    List<AllocationChanged> allocations(String job, String status) {
        return allocations().stream()
                .filter(allocation -> allocation.job().equals(job)
                        && allocation.clientStatus().equals(status))
                .toList();
    }
}
