package io.nonet.scenarios.workload;

import io.nonet.client.ClientException;
import io.nonet.cluster.NoAgreedLeaderException;
import io.nonet.cluster.internal.Waiting;
import java.time.Duration;
import org.awaitility.core.ConditionFactory;

/** Waits for conditions that agents report. */
public final class Polling {
    /** Time limit for everything that waits for no timeout of the cluster. */
    public static final Duration SOON = Duration.ofSeconds(20);

    private static final int FIRST_PAUSE_MILLIS = 25;
    private static final int LONGEST_PAUSE_MILLIS = 250;
    /** A server that was down gets its vote back after 10 s of good health. Gossip contacts lost members every 30 s. */
    public static final Duration READY_AGAIN = Duration.ofMinutes(2);

    private Polling() {}

    /**
     * Checks at once, and then until the limit: at first every 25 ms, and after three seconds every 250 ms. For a figure that needs more
     * precision, set the poll interval. Ignores agents that do not answer or disagree on the leader. Ends if the
     * waiting thread is interrupted, or an answer lacks fields that Nonet needs.
     *
     * @param alias what is awaited
     */
    public static ConditionFactory await(String alias, Duration limit) {
        return Waiting.await(alias)
                .pollInterval((checks, last) -> pauseAfter(checks))
                .atMost(limit)
                .catchUncaughtExceptions()
                // Thrown while servers start, or elect a leader.
                .ignoreExceptionsMatching(e -> e instanceof NoAgreedLeaderException
                        || (e instanceof ClientException call && !call.isIncompleteAnswer()));
    }

    /** It grows by a tenth each time, so a wait lasts at most about a tenth longer than it must. */
    private static Duration pauseAfter(int checks) {
        return Duration.ofMillis((long) Math.min(LONGEST_PAUSE_MILLIS, FIRST_PAUSE_MILLIS * Math.pow(1.1, checks - 1)));
    }
}
