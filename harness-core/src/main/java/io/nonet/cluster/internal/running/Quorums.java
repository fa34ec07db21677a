package io.nonet.cluster.internal.running;

import io.nonet.client.ClientException;
import io.nonet.client.Member;
import io.nonet.client.RaftServer;
import io.nonet.cluster.internal.ClusterDirectory;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.Machines;
import io.nonet.cluster.internal.NodeNames;
import io.nonet.cluster.internal.Parallel;
import io.nonet.cluster.internal.RecordedFault;
import io.nonet.cluster.internal.Votes;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Port;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Measures the {@link Quorum} of Consul or Nomad: which servers have a vote, and which of them reach each other. */
public final class Quorums {
    private final ClusterDirectory directory;
    private final Machines machines;
    private final KnownOutages outages;

    public Quorums(ClusterDirectory directory, Machines machines, KnownOutages outages) {
        this.directory = directory;
        this.machines = machines;
        this.outages = outages;
    }

    Quorum of(AgentSystem system) {
        List<RecordedFault> faults = directory.readFaults();
        // An agent whose disk fails still answers.
        List<NodeSpec> sound = system.servers().stream()
                .filter(server -> faults.stream().noneMatch(fault -> fault.breaks(server, system.service())))
                .toList();
        return measure(system, sound, voters(system, system.selfDeclaredLeader()));
    }

    /**
     * Whether a leader can stay one. Raft takes a wiped server for the voter that had its address, and may elect a leader with its vote.
     * That leader then removes the old id, and steps down unless the others have a quorum.
     */
    boolean lasts(AgentSystem system) {
        // First, since an old id may be removed during the measurement.
        List<RaftServer> peers = system.selfDeclaredLeader()
                .map(leader -> peersKnownTo(system, leader))
                .orElse(List.of());
        Quorum quorum = of(system);
        if (!quorum.holds()) {
            return false;
        }
        Map<RaftServer, Optional<String>> wiped = Parallel.byItem(
                peers,
                peer -> system.serverAt(peer.address())
                        .filter(server -> quorum.reached().containsKey(server.name()))
                        .filter(server -> hasAnotherId(
                                peer,
                                server.name(),
                                ask(() -> system.members(server, system.shortLimit(server)), List.of())))
                        .map(NodeSpec::name));
        return quorum.holdsWithout(
                wiped.values().stream().flatMap(Optional::stream).collect(Collectors.toSet()));
    }

    /** @param members as that server knows them, since others learn its new id later */
    static boolean hasAnotherId(RaftServer peer, String server, List<Member> members) {
        // Before Raft protocol 3, the address serves as the id.
        return !peer.id().equals(peer.address())
                && members.stream()
                        .filter(member -> member.name().equals(server))
                        .anyMatch(member ->
                                !member.tags().getOrDefault("id", peer.id()).equals(peer.id()));
    }

    /** A leader steps down when it loses its quorum, so the links matter only without one. */
    public Votes votes(AgentSystem system) {
        Optional<NodeSpec> leader = system.selfDeclaredLeader();
        List<String> voters = voters(system, leader);
        if (leader.isPresent()) {
            return new Votes(voters, Optional.empty());
        }
        Quorum quorum = measure(system, system.servers(), voters);
        // A machine that does not answer this host may still vote.
        boolean isKnown = system.servers().stream()
                .allMatch(server ->
                        machines.find(server).flatMap(Machine::silence).isEmpty());
        return new Votes(voters, isKnown ? quorum.loss() : Optional.empty());
    }

    /** Why the active faults leave no quorum, so that it is of no use to wait for a leader; empty if they may leave one. */
    public Optional<String> lossByFaults(AgentSystem system) {
        List<NodeSpec> servers = system.servers();
        List<RecordedFault> faults = directory.readFaults();
        List<NodeSpec> hit = servers.stream()
                .filter(server -> faults.stream().anyMatch(fault -> fault.breaks(server, system.service())))
                .toList();
        if (haveMajority(servers, hit, faults)) {
            return Optional.empty();
        }
        // A server that restarts, or is only slow, comes back.
        List<NodeSpec> down = hit.stream()
                .filter(server -> machines.find(server)
                        .map(machine -> KnownOutages.isHalted(machine, system.service()))
                        .orElse(true))
                .toList();
        // The measurement knows which servers have lost their votes.
        return haveMajority(servers, down, faults)
                ? Optional.empty()
                : votes(system.skipping((caller, node) -> down.contains(node))).lostQuorum();
    }

    private static boolean haveMajority(List<NodeSpec> servers, List<NodeSpec> away, List<RecordedFault> faults) {
        List<NodeSpec> left =
                servers.stream().filter(server -> !away.contains(server)).toList();
        return left.stream()
                .anyMatch(leader -> left.stream()
                                .filter(other -> faults.stream().noneMatch(fault -> fault.separates(leader, other)))
                                .count()
                        > servers.size() / 2);
    }

    /** @param voters empty if unknown; then all servers count */
    private Quorum measure(AgentSystem system, List<NodeSpec> sound, List<String> voters) {
        Port port = system.agent() == Agent.CONSUL ? Port.CONSUL_RPC : Port.NOMAD_RPC;
        Map<String, Set<String>> reached = new HashMap<>();
        Parallel.byItem(sound, server -> {
                    List<NodeSpec> asked = system.inReachOf(server.name(), sound);
                    return NodeNames.names(
                            asked.contains(server)
                                    ? Reachability.from(machines, outages, server, asked, port)
                                    : List.of());
                })
                .forEach((server, others) -> {
                    if (others.contains(server.name())) {
                        reached.put(server.name(), others);
                    }
                });
        List<String> servers = system.servers().stream().map(NodeSpec::name).toList();
        return new Quorum(system.agent().title(), servers, voters.isEmpty() ? servers : voters, reached);
    }

    /**
     * According to the leader, or else to the server with the longest log: one that was away does not know that it has lost its vote. Empty if none tells.
     */
    private static List<String> voters(AgentSystem system, Optional<NodeSpec> leader) {
        if (leader.isPresent()) {
            return votersKnownTo(system, leader.get());
        }
        Map<NodeSpec, List<String>> views = Parallel.byItem(
                system.servers(), server -> system.answers(server) ? votersKnownTo(system, server) : List.of());
        views.values().removeIf(List::isEmpty);
        if (Set.copyOf(views.values()).size() > 1) {
            Map<NodeSpec, Long> logs = Parallel.byItem(
                    List.copyOf(views.keySet()),
                    server -> ask(() -> system.raft(server).lastLogIndex(), 0L));
            views.keySet()
                    .retainAll(Set.of(Collections.max(logs.entrySet(), Map.Entry.comparingByValue())
                            .getKey()));
        }
        return views.values().stream().findFirst().orElse(List.of());
    }

    private static List<String> votersKnownTo(AgentSystem system, NodeSpec server) {
        return peersKnownTo(system, server).stream()
                .filter(RaftServer::voter)
                .map(peer -> system.serverAt(peer.address()).map(NodeSpec::name).orElse(peer.address()))
                .sorted()
                .toList();
    }

    private static List<RaftServer> peersKnownTo(AgentSystem system, NodeSpec server) {
        return ask(() -> system.configuration(server).servers(), List.of());
    }

    private static <T> T ask(Supplier<T> call, T ifItFails) {
        try {
            return call.get();
        } catch (ClientException e) {
            e.throwIfIncompleteAnswer();
            return ifItFails;
        }
    }
}
