package io.nonet.client.consul;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A health check to register with a service or a node.
 *
 * @param checkId unique on the agent
 * @param ttl for a TTL check: how long a reported result counts
 * @param http for an HTTP check: the URL that must answer a GET with 200 to 299
 * @param tcp for a TCP check: the {@code host:port} that must accept connections
 * @param interval how often the agent runs an HTTP or TCP check
 * @param status the initial status; critical if null
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ServiceCheck(
        @JsonProperty("CheckID") String checkId,
        @JsonProperty("TTL") @Nullable Duration ttl,
        @JsonProperty("HTTP") @Nullable String http,
        @JsonProperty("TCP") @Nullable String tcp,
        @Nullable Duration interval,
        @Nullable CheckStatus status) {

    public ServiceCheck {
        Objects.requireNonNull(checkId, "checkId");
    }

    /** A TTL check: it is critical unless {@link AgentServices#report} is called at least this often. */
    public static ServiceCheck ttl(String checkId, Duration ttl) {
        return new ServiceCheck(checkId, ttl, null, null, null, null);
    }

    /** An HTTP check that sends a GET to this URL. */
    public static ServiceCheck http(String checkId, String url, Duration interval) {
        return new ServiceCheck(checkId, null, url, null, interval, null);
    }

    /** A TCP check that connects to {@code host:port}. */
    public static ServiceCheck tcp(String checkId, String address, Duration interval) {
        return new ServiceCheck(checkId, null, null, address, interval, null);
    }

    public ServiceCheck initially(CheckStatus first) {
        return new ServiceCheck(checkId, ttl, http, tcp, interval, first);
    }
}
