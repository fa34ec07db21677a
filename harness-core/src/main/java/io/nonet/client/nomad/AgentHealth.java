package io.nonet.client.nomad;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.nonet.client.internal.MayBeAbsent;
import org.jspecify.annotations.Nullable;

/** The health of an agent's client and server parts, as the agent reports it; null for a part that it does not run. */
public record AgentHealth(
        @MayBeAbsent @JsonProperty("client") @Nullable Part client,
        @MayBeAbsent @JsonProperty("server") @Nullable Part server) {

    /** Whether all parts that the agent runs are healthy. */
    public boolean isHealthy() {
        return (client == null || client.ok()) && (server == null || server.ok());
    }

    /** One part; the message says what is wrong, or {@code ok}. */
    public record Part(
            @JsonProperty("ok") boolean ok, @MayBeAbsent String message) {}
}
