package io.nonet.export.internal;

import static java.util.Objects.requireNonNull;

import io.nonet.observe.Observation;
import io.nonet.observe.Observation.AllocationChanged;
import io.nonet.observe.Observation.LeaderChanged;
import io.nonet.observe.Observation.MembersChanged;
import io.nonet.observe.Observation.NodeRegistered;
import io.nonet.observe.TimedObservation;
import io.nonet.topology.Agent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The state of a cluster at one time, as far as the record of its commands shows it. */
final class ClusterState {
    static final String RUNNING = "running";

    private Map<Agent, TimedObservation<LeaderChanged>> leaders = Map.of();
    private Map<String, String> members = Map.of();
    private Map<String, NodeRegistered> clients = Map.of();
    private List<AllocationChanged> running = List.of();

    /** The changes of each allocation by their numbers in the history. All states of one history share them. */
    private NavigableMap<String, NavigableMap<Integer, AllocationChanged>> allocations = new TreeMap<>();

    /** That of the last change which has happened. */
    private int number;

    /** Returns the next state, which shares what has not changed. Call it only on the latest state. */
    ClusterState after(TimedObservation<?> seen) {
        ClusterState next = new ClusterState();
        next.leaders = leaders;
        next.members = members;
        next.clients = clients;
        next.running = running;
        next.allocations = allocations;
        next.number = number + 1;
        next.add(seen);
        return next;
    }

    private void add(TimedObservation<?> seen) {
        Observation change = seen.observation();
        if (change instanceof LeaderChanged leader && leader.seenBy().isEmpty()) {
            leaders = new HashMap<>(leaders);
            leaders.put(
                    Agent.valueOf(leader.system().name()), new TimedObservation<>(seen.time(), seen.nanos(), leader));
        } else if (change instanceof MembersChanged pool && pool.system().name().equals(Agent.CONSUL.name())) {
            members = pool.members();
        } else if (change instanceof NodeRegistered client) {
            clients = new HashMap<>(clients);
            clients.put(client.node(), client);
        } else if (change instanceof AllocationChanged allocation) {
            allocations
                    .computeIfAbsent(allocation.allocation(), any -> new TreeMap<>())
                    .put(number, allocation);
            running = new ArrayList<>(running);
            running.removeIf(old -> old.allocation().equals(allocation.allocation()));
            if (allocation.clientStatus().equals(RUNNING)) {
                running.add(-Collections.binarySearch(running, allocation, order()) - 1, allocation);
            }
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

    List<AllocationChanged> running() {
        return running;
    }

    /** Those whose IDs begin with these digits. */
    List<AllocationChanged> allocations(String prefix) {
        return allocations.subMap(prefix, prefix + Character.MAX_VALUE).values().stream()
                .flatMap(changes -> Stream.ofNullable(changes.floorEntry(number)))
                .map(Map.Entry::getValue)
                .sorted(order())
                .toList();
    }

    List<AllocationChanged> allocations(String job, String status) {
        return (status.equals(RUNNING) ? running : allocations(""))
                .stream()
                        .filter(allocation -> allocation.job().equals(job)
                                && allocation.clientStatus().equals(status))
                        .toList();
    }

    /** By their groups, and then by age. All lists of allocations have this order. */
    private Comparator<AllocationChanged> order() {
        return Comparator.comparing(AllocationChanged::group)
                .thenComparing(allocation ->
                        requireNonNull(allocations.get(allocation.allocation())).firstKey());
    }
}
