package io.nonet.client.consul;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.GossipKeyring;
import io.nonet.client.HttpApi;
import io.nonet.client.Member;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** One agent, and the gossip members it sees. */
public final class ConsulAgent {

    private final HttpApi api;

    ConsulAgent(HttpApi api) {
        this.api = api;
    }

    /** The agent's configuration, gossip member and statistics. */
    public AgentSelf self() {
        return api.get("/v1/agent/self")
                .needingIf(
                        "Config.Server",
                        "Stats.raft.state",
                        "Stats.raft.term",
                        "Stats.raft.last_log_index",
                        "Stats.raft.commit_index",
                        "Stats.raft.applied_index")
                .send()
                .as(AgentSelf.class);
    }

    /** The most bytes that the agent takes as the value of a key, its {@code kv_max_value_size}; empty if it does not tell. */
    public Optional<Long> largestValue() {
        JsonNode limit = api.get("/v1/agent/self").send().as(JsonNode.class).at("/DebugConfig/KVMaxValueSize");
        return Optional.of(limit.asLong()).filter(bytes -> bytes > 0);
    }

    /** All members that this agent knows, including failed ones. */
    public List<Member> members() {
        return api.get("/v1/agent/members").send().listOf(Member.class);
    }

    /**
     * Makes the agent join the gossip pool of {@code address}; returns when it has joined. Safe to repeat.
     *
     * @param address a host, with {@code :port} unless it uses the default gossip port
     */
    public void join(String address) {
        api.put("/v1/agent/join/{address}", address).send();
    }

    /** The keys of the gossip that this agent takes part in. */
    public GossipKeyring keyring() {
        return new GossipKeyring() {
            @Override
            public Set<String> keys() {
                return api.get("/v1/operator/keyring").send().listOf(JsonNode.class).stream()
                        .flatMap(pool -> pool.path("Keys").properties().stream())
                        .map(Map.Entry::getKey)
                        .collect(Collectors.toUnmodifiableSet());
            }

            @Override
            public void install(String key) {
                api.post("/v1/operator/keyring").json(Map.of("Key", key)).send();
            }

            @Override
            public void use(String key) {
                api.put("/v1/operator/keyring").json(Map.of("Key", key)).send();
            }

            @Override
            public void remove(String key) {
                api.delete("/v1/operator/keyring").json(Map.of("Key", key)).send();
            }
        };
    }

    /** Makes the agent read its configuration again; returns when it has, and fails if it refuses it. */
    public void reload() {
        api.put("/v1/agent/reload").send();
    }

    /** Makes the agent leave the cluster, and end. A server takes some seconds for it. */
    public void leave() {
        api.put("/v1/agent/leave").send();
    }
}
