package io.nonet.cluster.internal.running;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
