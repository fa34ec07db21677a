package io.nonet.scenarios.workload;

import static java.util.Objects.requireNonNull;

import io.nonet.observe.Redaction;
import io.nonet.support.internal.MessageText;
import java.time.Duration;
import java.util.Optional;

/**
 * The result of one request to a service: when it was sent, how long it took, and its response or its error.
 *
 * @param target where the request was sent, such as {@code nomad-client-0 10.83.7.17:24310}
 * @param startNanos start on the timeline
 * @param body the answer's body; of a bad answer only its start, in one line and with secrets masked
 * @param error such as {@code 502}, {@code timeout} or {@code no instance}; empty for a good answer
 */
public record Answered(String target, long startNanos, Duration latency, String body, Optional<String> error) {
    private static final String NO_TARGET = "nobody";
    private static final int START_OF_BODY = 300;

    public Answered {
        requireNonNull(target, "target");
        requireNonNull(latency, "latency");
        requireNonNull(body, "body");
        requireNonNull(error, "error");
    }

    /** Makes the result for a request that could not be sent, since Consul listed no instance. */
    public static Answered withoutInstance(long startNanos) {
        return new Answered(NO_TARGET, startNanos, Duration.ZERO, "", Optional.of("no instance"));
    }

    /** Masks the whole body first, since no mask finds a secret that is cut. */
    public Answered shortenedIfFailed(Redaction redaction) {
        if (!isFailure()) {
            return this;
        }
        String start = MessageText.shortened(MessageText.oneLine(redaction.apply(body)), START_OF_BODY);
        return new Answered(target, startNanos, latency, start, error);
    }

    public long endNanos() {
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
        return "at %.3f s to %s: %s after %d ms%s"
                .formatted(
                        startNanos / 1e9,
                        target,
                        error.orElse("answered"),
                        latency.toMillis(),
                        isFailure() && !body.isEmpty() ? ": " + body : "");
    }
}
