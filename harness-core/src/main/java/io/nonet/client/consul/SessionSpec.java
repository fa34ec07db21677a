package io.nonet.client.consul;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A session to create.
 *
 * @param ttl how long it lives without renewal, 10 s to 24 h (Consul may keep it for twice as long); null for no limit
 * @param lockDelay how long a key cannot be locked again after the session ended without releasing it; 15 s if null
 * @param behavior what happens to its locked keys when it ends
 * @param nodeChecks the ids of its node's checks that end it when they get critical; {@code serfHealth} if null
 * @param serviceChecks the same for the checks of services on its node
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SessionSpec(
        String name,
        @JsonProperty("TTL") @Nullable Duration ttl,
        @Nullable Duration lockDelay,
        Behavior behavior,
        @Nullable List<String> nodeChecks,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSerialize(contentConverter = ServiceCheckIds.Writer.class)
        List<String> serviceChecks) {

    public SessionSpec {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(behavior, "behavior");
        nodeChecks = nodeChecks == null ? null : List.copyOf(nodeChecks);
        serviceChecks = List.copyOf(serviceChecks);
    }

    /** What happens to a session's locked keys when it ends. */
    public enum Behavior {
        /** They are unlocked. */
        @JsonProperty("release")
        RELEASE,
        /** They are deleted. */
        @JsonProperty("delete")
        DELETE
    }

    /** A session without a TTL: it ends when its node fails, and then unlocks its keys. */
    public static SessionSpec named(String name) {
        return new SessionSpec(name, null, null, Behavior.RELEASE, null, List.of());
    }

    /** Returns a copy of this session with a TTL: it ends if it is not renewed in time. */
    public SessionSpec withTtl(Duration newTtl) {
        return new SessionSpec(name, newTtl, lockDelay, behavior, nodeChecks, serviceChecks);
    }

    /** Returns a copy of this session with another lock delay; zero for none. */
    public SessionSpec withLockDelay(Duration newLockDelay) {
        return new SessionSpec(name, ttl, newLockDelay, behavior, nodeChecks, serviceChecks);
    }

    /** Returns a copy of this session, but it deletes its locked keys when it ends. */
    public SessionSpec deletingKeys() {
        return new SessionSpec(name, ttl, lockDelay, Behavior.DELETE, nodeChecks, serviceChecks);
    }

    /** Returns a copy of this session, but these checks of its node end it, in place of {@code serfHealth}. With none it outlives its node. */
    public SessionSpec withNodeChecks(String... checkIds) {
        return new SessionSpec(name, ttl, lockDelay, behavior, List.of(checkIds), serviceChecks);
    }

    /** Returns a copy of this session, but these checks of services end it, too. Create it at the agent that has them. */
    public SessionSpec withServiceChecks(String... checkIds) {
        return new SessionSpec(name, ttl, lockDelay, behavior, nodeChecks, List.of(checkIds));
    }
}
