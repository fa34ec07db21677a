package io.nonet.cluster;

import io.nonet.client.ClientException;
import io.nonet.client.RaftServer;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import io.nonet.topology.Port;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Which servers of Consul or Nomad can elect a leader together. It is measured on the links themselves, because gossip and autopilot notice
 * a fault only up to a minute later.
 *
 * @param system such as {@code Consul}
 * @param voters the names of the servers with a vote; the address of a voter that is none of them
 * @param reached for each server that works, the servers that answer it, itself among them
 */
record Quorum(String system, List<String> servers, List<String> voters, Map<String, Set<String>> reached) {
    /** How servers are away during an operation. */
    enum Absence {
        /** They come back as they were. */
        RESTART,
        /** They give up their votes first. */
        LEAVE,
        /** They lose their data without warning. */
        WIPE
    }

    static Quorum of(Cluster cluster, AgentSystem system) {
        Port port = system.agent() == Agent.CONSUL ? Port.CONSUL_RPC : Port.NOMAD_RPC;
        List<RecordedFault> faults = cluster.directory().readFaults();
        // An agent whose disk fails still answers.
        List<NodeSpec> sound = system.servers().stream()
                .filter(server -> faults.stream().noneMatch(fault -> fault.breaks(server, system.service())))
                .toList();
        Map<String, Set<String>> reached = new HashMap<>();
        Parallel.byItem(sound, server -> Readiness.names(Reachability.from(cluster, server, sound, port)))
                .forEach((server, others) -> {
                    if (others.contains(server.name())) {
                        reached.put(server.name(), others);
                    }
                });
        List<String> servers = system.servers().stream().map(NodeSpec::name).toList();
        return new Quorum(system.agent().title(), servers, voters(system).orElse(servers), reached);
    }

    /** According to the leader, or else to any server that answers; empty if none tells. */
    static Optional<List<String>> voters(AgentSystem system) {
        try {
            return system.selfDeclaredLeader()
                    .or(() -> system.servers().stream().filter(system::answers).findFirst())
                    .map(asked -> system.configuration(asked).servers().stream()
                            .filter(RaftServer::voter)
                            .map(peer -> system.serverAt(peer.address())
                                    .map(NodeSpec::name)
                                    .orElse(peer.address()))
                            .toList())
                    .filter(voters -> !voters.isEmpty());
        } catch (ClientException e) {
            e.throwIfIncompleteAnswer();
            return Optional.empty();
        }
    }

    boolean holds() {
        return together(voters, Set.of()) > voters.size() / 2;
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
