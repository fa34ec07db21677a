package io.nonet.client.nomad;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.ApiAnswer;
import io.nonet.client.HttpApi;
import io.nonet.client.Member;
import java.util.List;

/** One agent, and the servers it sees. */
public final class NomadAgent {

    private final HttpApi api;

    NomadAgent(HttpApi api) {
        this.api = api;
    }

    /** The agent's configuration, gossip member and statistics. */
    public AgentSelf self() {
        return api.get("/v1/agent/self")
                .needingIf(
                        "config.Server.Enabled",
                        "stats.raft.state",
                        "stats.raft.term",
                        "stats.raft.last_log_index",
                        "stats.raft.commit_index",
                        "stats.raft.applied_index")
                .needingIf("config.Client.Enabled", "stats.client.last_heartbeat")
                .send()
                .as(AgentSelf.class);
    }

    /** The gossip members, which are Nomad's servers, including failed ones; a client asks its server. */
    public List<Member> members() {
        return api.get("/v1/agent/members").send().as(Members.class).members();
    }

    /**
     * Makes the server join the gossip pool of {@code address}. Safe to repeat.
     *
     * @param address a host, with {@code :port} unless it uses the default gossip port
     * @return whether it has joined; false if no server answers at the address
     */
    public boolean join(String address) {
        ApiAnswer answer = api.post("/v1/agent/join").query("address", address).send();
        return answer.field("num_joined").asInt() > 0;
    }

    /** The health that the agent reports; an unhealthy agent is an answer, too, not an exception. */
    public AgentHealth health() {
        // 500 is Nomad's way to say unhealthy.
        return api.get("/v1/agent/health").acceptingJson(500).send().as(AgentHealth.class);
    }

    /** The JSON Web Keys by which others verify workload identities; needs Nomad 1.7 or later. */
    public JsonNode signingKeys() {
        return api.get("/.well-known/jwks.json").send().field("keys");
    }

    /** The configuration that the agent runs with, without its secrets. */
    public JsonNode configuration() {
        return api.get("/v1/agent/self").send().field("config");
    }

    private record Members(List<Member> members) {}
}
