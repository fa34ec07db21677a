package io.nonet.cluster.internal.running;

import io.nonet.cluster.internal.TimeoutRetry;
import io.nonet.topology.Agent;
import io.nonet.topology.NodeSpec;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;

/** Asks one server after the other until one answers. It begins with the one that has answered last, so a silent server costs time only once. Thread-safe. */
public final class AnyServer {
    private final Map<Agent, NodeSpec> answeredLast = new ConcurrentHashMap<>();

    /**
     * Returns the first answer. If no server answers, it throws the last failure.
     *
     * @param needsLeader whether a server keeps the question waiting while it has no leader, so that more time would not help
     * @param question gets a server and a time limit; must be safe to repeat
     */
    public <T> T ask(AgentSystem system, boolean needsLeader, BiFunction<NodeSpec, Duration, T> question) {
        NodeSpec last = answeredLast.remove(system.agent());
        List<NodeSpec> inOrder = system.servers().stream()
                .sorted(Comparator.comparing(server -> !server.equals(last)))
                .toList();
        return TimeoutRetry.firstOf(
                inOrder,
                system.shortLimit(),
                (server, limit) -> {
                    T answer = question.apply(server, limit);
                    answeredLast.put(system.agent(), server);
                    return answer;
                },
                server -> needsLeader || !system.answers(server));
    }
}
