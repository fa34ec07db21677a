package io.nonet.client.consul;

import io.nonet.client.Member;
import io.nonet.client.RaftStatistics;
import io.nonet.client.internal.MayBeAbsent;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** An agent's own configuration, gossip member and statistics; the statistics are strings by section and name. */
public record AgentSelf(Configuration config, Member member, Map<String, Map<String, String>> stats) {

    public AgentSelf {
        Objects.requireNonNull(config, "config");
        Objects.requireNonNull(member, "member");
        stats = Map.copyOf(stats);
    }

    /** The server's Raft state; empty for an agent in client mode. */
    public Optional<RaftStatistics> raft() {
        return RaftStatistics.of(stats);
    }

    /** The agent's main settings. */
    public record Configuration(
            @MayBeAbsent String datacenter,
            @MayBeAbsent String nodeName,
            @MayBeAbsent String nodeId,
            boolean server,
            String version) {}
}
