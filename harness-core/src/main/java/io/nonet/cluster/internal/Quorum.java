package io.nonet.cluster.internal;

import io.nonet.client.ClientException;
import io.nonet.client.Member;
import io.nonet.client.RaftServer;
import io.nonet.cluster.AgentSystem;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.Readiness;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Port;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Tells which servers of Consul or Nomad can elect a leader together. It is measured on the links themselves, because gossip and autopilot
 * notice a fault only up to a minute later.
 *
 * @param system such as {@code Consul}
 * @param voters the names of the servers with a vote; the address of a voter that is none of them
 * @param reached for each server that works, the servers that answer it, itself among them
 */
public record Quorum(String system, List<String> servers, List<String> voters, Map<String, Set<String>> reached) {
    /** How servers are away during an operation. */
    public enum Absence {
        /** They come back as they were. */
        RESTART,
        /** They give up their votes first. */
        LEAVE,
        /** They lose their data without warning. */
        WIPE
    }

    static Quorum of(Cluster cluster, AgentSystem system) {
        List<RecordedFault> faults = ClusterDirectory.of(cluster).readFaults();
        // An agent whose disk fails still answers.
        List<NodeSpec> sound = system.servers().stream()
                .filter(server -> faults.stream().noneMatch(fault -> fault.breaks(server, system.service())))
                .toList();
        return measure(cluster, system, sound, voters(system, system.selfDeclaredLeader()));
    }

    /**
     * Whether a leader can stay one. Raft takes a wiped server for the voter that had its address, and may elect a leader with its vote.
     * That leader then removes the old id, and steps down unless the others have a quorum.
     */
    static boolean lasts(Cluster cluster, AgentSystem system) {
        // First, since an old id may be removed during the measurement.
        List<RaftServer> peers = system.selfDeclaredLeader()
                .map(leader -> peersKnownTo(system, leader))
                .orElse(List.of());
        Quorum quorum = of(cluster, system);
        if (!quorum.holds()) {
            return false;
        }
        Map<RaftServer, Optional<String>> wiped = Parallel.byItem(
                peers,
                peer -> system.serverAt(peer.address())
                        .filter(server -> quorum.reached.containsKey(server.name()))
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
    public static Votes votes(Cluster cluster, AgentSystem system) {
        Optional<NodeSpec> leader = system.selfDeclaredLeader();
        List<String> voters = voters(system, leader);
        if (leader.isPresent()) {
            return new Votes(voters, Optional.empty());
        }
        Quorum quorum = measure(cluster, system, system.servers(), voters);
        // A machine that does not answer this host may still vote.
        boolean isKnown = system.servers().stream()
                .allMatch(server ->
                        Machine.find(cluster, server).flatMap(Machine::silence).isEmpty());
        return new Votes(voters, isKnown ? quorum.loss() : Optional.empty());
    }

    /** Why the active faults leave no quorum, so that it is of no use to wait for a leader; empty if they may leave one. */
    public static Optional<String> lossByFaults(Cluster cluster, AgentSystem system) {
        List<NodeSpec> servers = system.servers();
        List<RecordedFault> faults = ClusterDirectory.of(cluster).readFaults();
        List<NodeSpec> hit = servers.stream()
                .filter(server -> faults.stream().anyMatch(fault -> fault.breaks(server, system.service())))
                .toList();
        if (haveMajority(servers, hit, faults)) {
            return Optional.empty();
        }
        // A server that restarts, or is only slow, comes back.
        List<NodeSpec> down = hit.stream()
                .filter(server -> Machine.find(cluster, server)
                        .map(machine -> KnownOutages.isHalted(machine, system.service()))
                        .orElse(true))
                .toList();
        // The measurement knows which servers have lost their votes.
        return haveMajority(servers, down, faults)
                ? Optional.empty()
                : system.skipping((caller, node) -> down.contains(node)).votes().lostQuorum();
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
    private static Quorum measure(Cluster cluster, AgentSystem system, List<NodeSpec> sound, List<String> voters) {
        Port port = system.agent() == Agent.CONSUL ? Port.CONSUL_RPC : Port.NOMAD_RPC;
        Map<String, Set<String>> reached = new HashMap<>();
        Parallel.byItem(sound, server -> {
                    List<NodeSpec> asked = system.inReachOf(server.name(), sound);
                    return Readiness.names(
                            asked.contains(server) ? Reachability.from(cluster, server, asked, port) : List.of());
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

    /** Why it does not hold, with the servers that are missing; empty if it holds. */
    Optional<String> loss() {
        if (holds()) {
            return Optional.empty();
        }
        long together = together(voters, Set.of());
        List<String> working = voters.stream().filter(reached::containsKey).toList();
        return Optional.of("%s has no leader and no quorum: it needs %d of its %d voters together, and has %d."
                        .formatted(system, voters.size() / 2 + 1, voters.size(), together)
                + listed("Down", without(voters, working))
                + (working.size() > together ? listed("Divided by the network", working) : "")
                + listed("Without a vote", without(servers, voters)));
    }

    private static String listed(String heading, List<String> names) {
        return names.isEmpty() ? "" : " " + heading + ": " + String.join(", ", names) + ".";
    }

    boolean holds() {
        return holdsWithout(Set.of());
    }

    /** Whether it holds once these servers have lost their votes. */
    boolean holdsWithout(Set<String> removed) {
        List<String> left = without(voters, removed);
        return together(left, Set.of()) > left.size() / 2;
    }

    /** Whether all servers work, and have votes. */
    boolean isWhole() {
        return voters.containsAll(servers) && together(servers, Set.of()) == servers.size();
    }

    /** Why these servers must not be away at the same time, in a sentence; empty if they may. */
    Optional<String> lossBy(Set<String> away, Absence absence) {
        // Fewer than three servers can spare none, and all servers that are wiped together begin anew.
        if (voters.stream().noneMatch(away::contains)
                || (absence == Absence.RESTART && (servers.size() < 3 || !holds()))
                || (absence == Absence.WIPE && away.containsAll(servers))) {
            return Optional.empty();
        }
        String names = servers.stream().filter(away::contains).collect(Collectors.joining(", "));
        if (!holds()) {
            return Optional.of(system + " has no quorum now, and needs the vote of " + names + " to get it back.");
        }
        Optional<String> loss = Optional.empty();
        if (absence != Absence.LEAVE || voters.size() > 2) {
            loss = shortage(voters, away, "voters");
        }
        if (absence == Absence.LEAVE) {
            loss = loss.or(() -> shortage(without(voters, away), away, "other voters"));
        }
        if (absence != Absence.RESTART && away.stream().anyMatch(reached::containsKey)) {
            // Autopilot takes the vote of a server that is down, but that one still counts the others as it knew them.
            loss = loss.or(() -> shortage(without(servers, away), away, "other servers"));
        }
        return loss.map(found -> "Without " + names + ", " + system + " would lose its quorum: " + found + ".");
    }

    private Optional<String> shortage(List<String> group, Set<String> away, String called) {
        long working = together(group, away);
        int needed = group.size() / 2 + 1;
        return working >= needed
                ? Optional.empty()
                : Optional.of("%d of its %d %s would work together, and it needs %d"
                        .formatted(working, group.size(), called, needed));
    }

    /** The most members of a group that one of them could lead. */
    private long together(List<String> group, Set<String> away) {
        List<String> present = without(group, away);
        return present.stream()
                .mapToLong(leader ->
                        present.stream().filter(one -> connects(leader, one)).count())
                .max()
                .orElse(0);
    }

    /** Whether two servers work, and answer each other. */
    boolean connects(String one, String other) {
        return reached.getOrDefault(one, Set.of()).contains(other)
                && reached.getOrDefault(other, Set.of()).contains(one);
    }

    private static List<String> without(List<String> names, Collection<String> away) {
        return names.stream().filter(name -> !away.contains(name)).toList();
    }
}
