package io.nonet.client.nomad;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.nonet.client.Member;
import io.nonet.client.RaftStatistics;
import io.nonet.client.internal.GoDuration;
import io.nonet.client.internal.MayBeAbsent;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** An agent's own configuration, gossip member and statistics; the statistics are strings by section and name. */
public record AgentSelf(
        @JsonProperty("config") Configuration config,
        @JsonProperty("member") Member member,
        @JsonProperty("stats") Map<String, Map<String, String>> stats) {

    public AgentSelf {
        Objects.requireNonNull(config, "config");
        Objects.requireNonNull(member, "member");
        stats = Map.copyOf(stats);
    }

    /** The server's Raft state; empty for a client. */
    public Optional<RaftStatistics> raft() {
        return RaftStatistics.of(stats);
    }

    /** How long ago a server last answered the client's heartbeat. The first comes up to 10 s after its start. Empty for a server. */
    public Optional<Duration> sinceHeartbeat() {
        return Optional.ofNullable(stats.getOrDefault("client", Map.of()).get("last_heartbeat"))
                .map(GoDuration::parse);
    }

    /** The agent's main settings. */
    public record Configuration(
            @MayBeAbsent String datacenter,
            @MayBeAbsent String region,
            @MayBeAbsent String nodeName,
            Version version) {}

    /** The agent's version, such as {@code 1.4.3}. */
    public record Version(@JsonProperty("Version") String number) {}
}
