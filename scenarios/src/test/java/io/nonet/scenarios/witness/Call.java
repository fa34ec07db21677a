package io.nonet.scenarios.witness;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A wait or an assertion that has ended, and what the test had done until then. Times are as in a {@link Life}.
 *
 * @param number its argument, if that is a count
 * @param words its argument or its result, if those are names
 * @param failure empty if it was green
 */
record Call(
        Claim claim,
        int number,
        Set<String> words,
        long from,
        long until,
        Optional<Throwable> failure,
        Situation situation) {
    enum Claim {
        AWAIT_HEALTHY,
        AWAIT_COMPLETION,
        AWAIT_ROLLBACK,
        PROMOTE,
        ANY_CLIENT,
        AWAIT_LEADER,
        HEALTHY_ALLOCATIONS,
        COMPLETED_ALLOCATIONS,
        WITHOUT_OVERLAP,
        /** Its number is 1 if a fault may hide when a task has ended. */
        NEVER_OVERLAPPED,
        RUNNING_IDS,
        NO_FAILURES,
        GOOD_ANSWERS,
        NO_EARLY_END
    }

    /**
     * @param release the one that was last submitted; that of a broken one begins with {@code bad}
     * @param isolated the node, if one is
     * @param touched the clients that a fault, a drain or the stop of an allocation has hit so far
     * @param calmSince the end of the last fault or change; in the future while a fault is active
     * @param isSpoiled whether Nomad may rightly hold back although the processes are well, as for a canary or after a crash
     * @param leaders the servers that have said that they lead
     */
    record Situation(
            String release,
            int count,
            Optional<String> isolated,
            Set<String> touched,
            long calmSince,
            boolean isSpoiled,
            long trafficSince,
            List<String> leaders) {}
}
