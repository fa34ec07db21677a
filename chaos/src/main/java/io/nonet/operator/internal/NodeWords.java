package io.nonet.operator.internal;

import io.nonet.topology.Agent;
import io.nonet.topology.Role;
import io.nonet.topology.Topology;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The parsed arguments {@code NODE... [SERVICE]} of a command such as {@code nonet kill}.
 *
 * @param nodes for {@link io.nonet.cluster.Cluster#nodes}
 */
public record NodeWords(List<String> nodes, @Nullable String service) {
    public static final String HELP = "A node's name, a role such as nomad-client, all, datacenter:NAME, leader:consul,"
            + " follower:consul or followers:consul (also with nomad), or several with commas.";

    public static final String LABEL = "NODE... [SERVICE]";

    public static NodeWords of(List<String> words, Topology topology) {
        int last = words.size() - 1;
        return last == 0 || isForNodes(words.get(last), topology)
                ? new NodeWords(words, null)
                : new NodeWords(words.subList(0, last), words.get(last));
    }

    /** Whether a word is meant to name nodes, even if there is no such node. */
    public static boolean isForNodes(String word, Topology topology) {
        return word.matches("[\\w-]*([:,][\\w:,-]*|-\\d+)")
                || keywords().contains(word)
                || topology.nodes().stream().anyMatch(node -> node.name().equals(word));
    }

    private static List<String> keywords() {
        List<String> words = new ArrayList<>(List.of("all"));
        Stream.of(Role.values()).forEach(role -> words.add(role.label()));
        for (Agent agent : Agent.values()) {
            Stream.of("leader:", "follower:", "followers:").forEach(kind -> words.add(kind + agent.label()));
        }
        return words;
    }

    /** What a shell offers for a node: the words that do not depend on the cluster. */
    public static final class Candidates implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return keywords().iterator();
        }
    }
}
