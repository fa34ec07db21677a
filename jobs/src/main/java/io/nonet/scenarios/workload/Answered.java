package io.nonet.scenarios.workload;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.Optional;

/**
 * The result of one request.
 *
 * @param target where the request was sent, such as {@code nomad-client-0 10.83.7.17:24310}
 * @param startNanos start on the timeline
 * @param body the answer's body; empty without a good answer
 * @param error such as {@code 502}, {@code timeout} or {@code no instance}; empty for a good answer
 */
public record Answered(String target, long startNanos, Duration latency, String body, Optional<String> error) {
    private static final String NO_TARGET = "nobody";

    public Answered {
        requireNonNull(target, "target");
        requireNonNull(latency, "latency");
        requireNonNull(body, "body");
        requireNonNull(error, "error");
    }

    /** For a request that could not be sent, since Consul listed no instance. */
    static Answered withoutInstance(long startNanos) {
        return new Answered(NO_TARGET, startNanos, Duration.ZERO, "", Optional.of("no instance"));
    }

    long endNanos() {
        return startNanos + latency.toNanos();
    }

    public boolean isFailure() {
        return error.isPresent();
    }

    @Override
    public String toString() {
        if (target.equals(NO_TARGET)) {
            return "at %.3f s, when Consul listed no instance".formatted(startNanos / 1e9);
        }
        return "at %.3f s to %s: %s after %d ms"
                .formatted(startNanos / 1e9, target, error.orElse("answered"), latency.toMillis());
    }
}
