package io.nonet.cluster;

import java.time.Duration;
import java.util.List;

/** A cluster was not ready in time. The message lists the checks that failed, with the last value of each. */
public final class NotReadyException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    @SuppressWarnings("serial") // The lists of List.of and List.copyOf are serializable.
    private final List<String> problems;

    /** @param problems empty if the cluster became ready just after the limit; the message then says so */
    public NotReadyException(String cluster, Duration limit, List<String> problems) {
        super("Cluster " + cluster + " is not ready after " + limit.toMillis() / 1000.0 + " s:\n  - "
                + String.join("\n  - ", orTooLate(problems)));
        this.problems = orTooLate(problems);
    }

    /** The checks that failed, each with its last value; never empty. */
    public List<String> problems() {
        return problems;
    }

    private static List<String> orTooLate(List<String> problems) {
        return problems.isEmpty()
                ? List.of("it became ready just after the time limit; allow more time")
                : List.copyOf(problems);
    }
}
