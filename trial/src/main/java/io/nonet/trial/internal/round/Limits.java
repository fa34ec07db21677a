package io.nonet.trial.internal.round;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The times that the user chose.
 *
 * @param hold how much longer each fault is kept
 * @param maxOutage how long a service or a single instance may be down; empty if the user did not say
 */
public record Limits(Duration requestTimeout, Duration hold, Optional<Duration> maxOutage) {
    public static final Limits DEFAULT = new Limits(Duration.ofSeconds(3), Duration.ZERO, Optional.empty());

    private static final Duration FOR_A_BUSY_MACHINE = Duration.ofSeconds(2);

    /** How long a client may go without an answer though other instances work: it waits for one, and then asks the next. */
    public Duration oneLostRequest() {
        return requestTimeout.plus(FOR_A_BUSY_MACHINE);
    }

    public Duration acceptableOutage() {
        return maxOutage.orElse(DEFAULT.oneLostRequest());
    }

    /** The same for clients of which one waited this long for an answer: all may have been waiting so. */
    Duration acceptableSilence(Duration slowestRequest) {
        return maxOutage.orElse(Collections.max(List.of(acceptableOutage(), slowestRequest.plus(FOR_A_BUSY_MACHINE))));
    }

    /** The end of a sentence about an outage that was too long. */
    public String tooLong() {
        return maxOutage
                .map(limit -> "; --max-outage is " + Phrases.seconds(limit))
                .orElse("; say with --max-outage if that is acceptable");
    }

    /** How long to wait for something that usually takes at most this time, if the user accepts outages. */
    public Duration extend(Duration usual) {
        return usual.plus(maxOutage.orElse(Duration.ZERO));
    }
}
