package io.nonet.cluster;

import io.nonet.topology.NodeSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Too few servers name the same leader. The message has the answer of each server. */
public final class NoAgreedLeaderException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public NoAgreedLeaderException(String system, String needed, Map<NodeSpec, String> answers) {
        super(system + " has no leader on which " + needed + " agents agree. The answer " + byAnswer(answers));
    }

    public NoAgreedLeaderException(NoAgreedLeaderException cause, String remedy) {
        super(cause.getMessage() + "\n  What to do: " + remedy, cause);
    }

    /** Returns a text such as {@code from consul-0: none; from 8 agents: consul-2}. */
    private static String byAnswer(Map<NodeSpec, String> answers) {
        Map<String, List<String>> nodes = new LinkedHashMap<>();
        answers.forEach((node, answer) ->
                nodes.computeIfAbsent(answer, key -> new ArrayList<>()).add(node.name()));
        return nodes.entrySet().stream()
                .map(entry -> "from "
                        + (entry.getValue().size() > 3
                                ? entry.getValue().size() + " agents"
                                : String.join(", ", entry.getValue()))
                        + ": " + entry.getKey())
                .collect(Collectors.joining("; "));
    }
}
