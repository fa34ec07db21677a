package io.nonet.histories.internal.history;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.observe.Freshness;
import io.nonet.observe.Outcome;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * An operation of one client process, and its result.
 *
 * <p>An operation came before another one if its {@code completed} is less than the other's {@code invoked}. Otherwise they were
 * concurrent.
 *
 * @param line the line of its request in the file, counted from 1
 * @param function such as {@code read}
 * @param key the key it works on; empty if the file has only one object
 * @param asked the value in the request; JSON null if there is none
 * @param answered the value in the answer; JSON null if there is none
 * @param invoked the position of its request among all events
 * @param completed the position of its answer; {@link #OPEN} unless the answer says whether it took effect
 * @param invokedAt the time of the request in nanoseconds, from the history's own origin
 * @param completedAt the time of the answer
 * @param target the agent that was asked
 */
public record Operation(
        int line,
        String process,
        String function,
        Optional<String> key,
        JsonNode asked,
        JsonNode answered,
        Outcome outcome,
        long invoked,
        long completed,
        OptionalLong invokedAt,
        OptionalLong completedAt,
        Optional<String> target,
        Optional<Freshness> freshness) {
    /** The position of a missing answer, after all others: the operation may still take effect at any time. */
    public static final long OPEN = Long.MAX_VALUE;

    public Operation {
        requireNonNull(process, "process");
        requireNonNull(function, "function");
        requireNonNull(key, "key");
        requireNonNull(asked, "asked");
        requireNonNull(answered, "answered");
        requireNonNull(outcome, "outcome");
        requireNonNull(invokedAt, "invokedAt");
        requireNonNull(completedAt, "completedAt");
        requireNonNull(target, "target");
        requireNonNull(freshness, "freshness");
        if (completed <= invoked) {
            throw new IllegalArgumentException(
                    "completed: expected a place after " + invoked + ", but was [" + completed + "]");
        }
    }

    /** Whether it was acknowledged. */
    public boolean ok() {
        return outcome == Outcome.OK;
    }

    /** Whether it ended before the other one began. */
    public boolean before(Operation other) {
        return completed < other.invoked;
    }

    /** Returns a copy of this operation, in which a read becomes a stale read, which any server may have answered. */
    Operation relaxed() {
        Freshness any = freshness
                .map(seen -> new Freshness(Freshness.STALE, seen.index(), seen.lastContact(), seen.knownLeader()))
                .orElse(new Freshness(Freshness.STALE, Optional.empty(), Optional.empty(), Optional.empty()));
        return !function.equals("read")
                ? this
                : new Operation(
                        line,
                        process,
                        function,
                        key,
                        asked,
                        answered,
                        outcome,
                        invoked,
                        completed,
                        invokedAt,
                        completedAt,
                        target,
                        Optional.of(any));
    }

    /** Whether it is a stale read, which any server may have answered. */
    public boolean staleRead() {
        return freshness.filter(Freshness::stale).isPresent();
    }
}
