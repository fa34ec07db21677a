package io.nonet.cluster.internal.running;

import static java.util.stream.Collectors.toCollection;

import io.nonet.client.ClientException;
import io.nonet.client.Member;
import io.nonet.client.MemberStatus;
import io.nonet.cluster.MachineException;
import io.nonet.cluster.internal.NodeNames;
import io.nonet.cluster.internal.Parallel;
import io.nonet.topology.NodeSpec;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The gossip members that all Consul agents, or all Nomad servers, see at one moment.
 *
 * <p>Gossip alone contacts a lost member only every 30 s, and can go wrong: if an agent hears that autopilot removed a server after it
 * heard that the server returned, it shows the server as leaving for ever (seen with Consul 1.14.3). A join is newer than both messages
 * and corrects this.
 *
 * @param seen by the agents that answer
 */
record Gossip(AgentSystem system, Map<NodeSpec, List<Member>> seen) {
    static Gossip of(AgentSystem system) {
        Map<NodeSpec, List<Member>> seen =
                Parallel.byItem(system.gossiping(), node -> membersIfAnswering(system, node));
        seen.values().removeIf(members -> alive(members).isEmpty());
        return new Gossip(system, seen);
    }

    private static List<Member> membersIfAnswering(AgentSystem system, NodeSpec node) {
        try {
            return system.members(node, system.shortLimit(node));
        } catch (ClientException | MachineException e) {
            if (e instanceof ClientException call) {
                call.throwIfIncompleteAnswer();
            }
            return List.of();
        }
    }

    /** The agents that do not see all members, or that some member does not see. */
    List<NodeSpec> lost() {
        Set<String> all = NodeNames.names(system.gossiping());
        List<Set<String>> views = seen.values().stream().map(Gossip::alive).toList();
        return seen.entrySet().stream()
                .filter(own -> !all.equals(alive(own.getValue()))
                        || views.stream()
                                .anyMatch(names -> !names.contains(own.getKey().name())))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Whether agents miss each other, although all of them answer and have their nodes' names. */
    boolean needsJoin() {
        Set<String> all = NodeNames.names(system.gossiping());
        return seen.size() == all.size()
                && seen.values().stream().map(Gossip::alive).allMatch(all::containsAll)
                && !lost().isEmpty();
    }

    String lostInWords() {
        return NodeNames.some(NodeNames.names(lost()), "agents");
    }

    /** Whether each agent shows each node as alive or leaving, so that gossip has nobody to reconnect to. */
    boolean missesOnlyLeaving() {
        return seen.values().stream()
                .allMatch(members -> members.stream()
                        .filter(member -> member.isAlive() || member.status() == MemberStatus.LEAVING)
                        .map(Member::name)
                        .toList()
                        .containsAll(NodeNames.names(system.gossiping())));
    }

    /** Makes each of the {@link #lost} agents join all other servers, as operators do. Returns their names. */
    List<String> rejoin() {
        List<NodeSpec> lost = lost();
        Parallel.forEach(lost, this::joinAll);
        return lost.stream().map(NodeSpec::name).toList();
    }

    private void joinAll(NodeSpec node) {
        for (NodeSpec server : system.servers()) {
            if (!server.equals(node)) {
                try {
                    system.join(node, server);
                } catch (ClientException | MachineException e) {
                    if (e instanceof ClientException call) {
                        call.throwIfIncompleteAnswer();
                    }
                    // One of the two is not reachable yet. The next call of rejoin tries again.
                }
            }
        }
    }

    static Set<String> alive(List<Member> members) {
        return members.stream().filter(Member::isAlive).map(Member::name).collect(toCollection(TreeSet::new));
    }
}
