package io.nonet.cluster.internal.running;

import io.nonet.topology.Agent;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The servers that any agent has named as its leader during this run. Thread-safe. */
final class SeenLeaders {
    private final Set<Map.Entry<Agent, String>> seen = ConcurrentHashMap.newKeySet();

    void add(Agent agent, String server) {
        seen.add(Map.entry(agent, server));
    }

    boolean contains(Agent agent, String server) {
        return seen.contains(Map.entry(agent, server));
    }

    void clear() {
        seen.clear();
    }
}
