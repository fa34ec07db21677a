package io.nonet.client.nomad;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.ApiAnswer;
import io.nonet.client.ApiRequest;
import io.nonet.client.GossipKeyring;
import io.nonet.client.HttpApi;
import io.nonet.client.Member;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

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

    /** The id of the identity that a client shows its servers; needs Nomad 1.11 or later. */
    public String identityId() {
        return api.get("/v1/client/identity").send().field("Claims").path("jti").asText();
    }

    /** Makes a client ask for a new identity with its next heartbeat; needs Nomad 1.11 or later. */
    public void renewIdentity() {
        api.post("/v1/client/identity/renew").json(Map.of()).send();
    }

    /** The configuration that the agent runs with, without its secrets. */
    public JsonNode configuration() {
        return api.get("/v1/agent/self").send().field("config");
    }

    private record Members(List<Member> members) {}

    /** The keys of the gossip that this agent takes part in. */
    public GossipKeyring keyring() {
        return new GossipKeyring() {
            @Override
            public Set<String> keys() {
                return api.get("/v1/agent/keyring/list").send().field("Keys").properties().stream()
                        .map(Map.Entry::getKey)
                        .collect(Collectors.toUnmodifiableSet());
            }

            @Override
            public void install(String key) {
                api.put("/v1/agent/keyring/install").json(Map.of("Key", key)).send();
            }

            @Override
            public void use(String key) {
                api.put("/v1/agent/keyring/use").json(Map.of("Key", key)).send();
            }

            @Override
            public void remove(String key) {
                api.put("/v1/agent/keyring/remove").json(Map.of("Key", key)).send();
            }
        };
    }

    /** The number of a server's workers that schedule jobs. */
    public int schedulers() {
        return api.get("/v1/agent/schedulers/config")
                .send()
                .field("num_schedulers")
                .asInt();
    }

    /** Tells a client which servers to use, by their addresses. Fails if it reaches none of them. */
    public void setServers(List<String> addresses) {
        ApiRequest request = api.put("/v1/agent/servers");
        addresses.forEach(address -> request.query("address", address));
        request.send();
    }
}
