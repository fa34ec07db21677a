package io.nonet.client.consul;

import io.nonet.client.HttpApi;
import io.nonet.client.Member;
import java.util.List;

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
}
