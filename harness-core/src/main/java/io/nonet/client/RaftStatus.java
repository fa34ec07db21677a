package io.nonet.client;

import java.util.List;
import java.util.Optional;

/** The leader and its peers, as one agent of Consul or Nomad knows them. */
public final class RaftStatus {

    private final HttpApi api;

    public RaftStatus(HttpApi api) {
        this.api = api;
    }

    /** The leader's RPC address, {@code host:port}; empty if the agent's server knows none. */
    public Optional<String> leader() {
        String leader = api.get("/v1/status/leader").send().as(String.class);
        return leader.isEmpty() ? Optional.empty() : Optional.of(leader);
    }

    /** The RPC addresses of the servers in the Raft configuration. */
    public List<String> peers() {
        return api.get("/v1/status/peers").send().listOf(String.class);
    }
}
