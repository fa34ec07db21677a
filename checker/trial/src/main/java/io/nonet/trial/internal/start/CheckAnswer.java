package io.nonet.trial.internal.start;

import java.util.Optional;
import java.util.Set;

/**
 * The last status and output of an allocation's failing health check.
 *
 * @param service the pointer of its origin; empty if the job file does not have the service
 * @param status that of HTTP; 0 without one
 * @param output on one line, and without secrets
 */
public record CheckAnswer(String service, String check, int status, String output) {
    /** The statuses by which a server, or a proxy in front of it, says "not yet". */
    private static final Set<Integer> PASSING_STATUSES = Set.of(408, 425, 429, 502, 503, 504);

    /** The status, if a server is up and calls the request or itself wrong. */
    public Optional<Integer> error() {
        return status >= 400 && !PASSING_STATUSES.contains(status) ? Optional.of(status) : Optional.empty();
    }
}
