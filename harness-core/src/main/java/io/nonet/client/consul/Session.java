package io.nonet.client.consul;

import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.nonet.client.internal.MayBeAbsent;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An active session.
 *
 * @param lockDelay how long a key cannot be locked again after the session ended without releasing it
 * @param ttl how long it lives without renewal; null for no limit
 * @param nodeChecks the checks of its node that end the session when they fail
 * @param serviceChecks the same for the checks of services
 */
public record Session(
        String id,
        String name,
        String node,
        @MayBeAbsent Duration lockDelay,
        @MayBeAbsent @Nullable Duration ttl,
        @MayBeAbsent String behavior,
        @MayBeAbsent List<String> nodeChecks,
        long createIndex,

        @MayBeAbsent @JsonDeserialize(contentConverter = ServiceCheckIds.Reader.class)
        List<String> serviceChecks) {

    public Session {
        nodeChecks = List.copyOf(nodeChecks);
        serviceChecks = List.copyOf(serviceChecks);
    }
}
