package io.nonet.client;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.nonet.client.internal.MayBeAbsent;
import java.util.Map;
import java.util.Objects;

/** A member of a gossip pool. In Nomad only servers are members, with names like {@code nomad-server-0.global}. */
public record Member(
        String name,
        @MayBeAbsent @JsonProperty("Addr") String address,
        @MayBeAbsent int port,
        @MayBeAbsent Map<String, String> tags,
        MemberStatus status) {

    public Member {
        Objects.requireNonNull(status, "status");
        tags = Map.copyOf(tags);
    }

    public boolean isAlive() {
        return status == MemberStatus.ALIVE;
    }

    /** Whether it is a Consul server or a Nomad server. */
    public boolean isServer() {
        String role = tags.get("role");
        return "consul".equals(role) || "nomad".equals(role);
    }
}
