package io.nonet.scenarios.workload;

import io.nonet.client.ClientException;
import io.nonet.cluster.NoAgreedLeaderException;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Waits for conditions that agents report. */
public final class Polling {
    /** Time limit for everything that waits for no timeout of the cluster. */
    public static final Duration SOON = Duration.ofSeconds(20);

    private static final Duration SHORTEST_PAUSE = Duration.ofMillis(25);
    private static final Duration LONGEST_PAUSE = Duration.ofMillis(250);
    /** Enough for an election, whose time is measured. */
    private static final int FREQUENT_CHECKS = 80;

    /** A server that was down gets its vote back after 10 s of good health. Gossip contacts lost members every 30 s. */
    public static final Duration READY_AGAIN = Duration.ofMinutes(2);

    private Polling() {}

    /**
     * Checks at once, and then again and again until the limit: every 25 ms at first, every 250 ms in a long wait. Ignores agents that do
     * not answer or disagree on the leader.
     *
     * @param alias what is awaited
     */
    public static ConditionFactory await(String alias, Duration limit) {
        return Awaitility.await(alias)
                .pollDelay(Duration.ZERO)
                .pollInterval((checks, last) -> pauseAfter(checks))
                .atMost(limit)
                // Thrown while servers start, or elect a leader.
                .ignoreExceptionsMatching(e -> e instanceof NoAgreedLeaderException || e instanceof ClientException);
    }

    /**
     * The pause after this number of checks. It grows, because checks take processor time from the cluster: one that runs commands on three
     * nodes would keep a processor busy. It stays below a twentieth of the time waited, unless that is less than the shortest pause.
     */
    static Duration pauseAfter(int checks) {
        double growth = Math.pow(1.05, Math.max(0, checks - FREQUENT_CHECKS));
        return Duration.ofMillis(
                (long) Math.min(SHORTEST_PAUSE.toMillis() * growth, (double) LONGEST_PAUSE.toMillis()));
    }
}
