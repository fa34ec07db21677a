package io.nonet.histories.internal.workload;

import io.nonet.client.ApiException;
import io.nonet.client.ClientException;
import io.nonet.observe.Freshness;
import io.nonet.observe.Observation.Request;
import io.nonet.observe.Outcome;
import io.nonet.observe.Timeline;
import java.net.ConnectException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Records the calls of one workload client on the timeline, for a later consistency check. The client makes one call at a time.
 *
 * @param client the client's name, unique in the run
 * @param agent the agent that it calls
 */
record Recorder(String client, String agent, Timeline timeline) {
    long nanos() {
        return timeline.nanos();
    }

    /** Makes a call, and records it when it has ended; returns whether it was acknowledged. */
    boolean record(String operation, String key, Supplier<CallResult> call) {
        long start = timeline.nanos();
        CallResult result = call.get();
        record(operation, key, result, start, timeline.nanos());
        return result.outcome() == Outcome.OK;
    }

    /** Makes and records a write that is either acknowledged or throws a {@link ClientException}. */
    void write(String operation, String key, String value, Runnable call) {
        writeIf(operation, key, value, () -> {
            call.run();
            return true;
        });
    }

    /** Makes and records a write that the cluster may refuse; returns whether it was acknowledged. */
    boolean writeIf(String operation, String key, String value, BooleanSupplier call) {
        return record(operation, key, () -> CallResult.ofWrite(value, call));
    }

    /** Makes and records a read; returns whether it was answered. If not, it is recorded with this value and freshness. */
    boolean read(String operation, String key, String value, Optional<Freshness> freshness, Supplier<CallResult> call) {
        return record(operation, key, () -> {
            try {
                return call.get();
            } catch (ClientException e) {
                e.throwIfIncompleteAnswer();
                return new CallResult(Outcome.INFO, value, Optional.of(e.inOneWord()), freshness);
            }
        });
    }

    /** Records a finished call. */
    void record(String operation, String key, CallResult result, long start, long end) {
        timeline.record(new Request(
                client,
                operation,
                agent,
                Optional.of(key),
                Optional.of(result.value()),
                result.outcome(),
                start,
                Duration.ofNanos(end - start),
                result.error(),
                result.freshness()));
    }

    /**
     * The result of one call of a client.
     *
     * @param value the value in the request or the answer, as JSON text
     * @param error a short reason if the call was not acknowledged
     */
    record CallResult(Outcome outcome, String value, Optional<String> error, Optional<Freshness> freshness) {
        static CallResult ok(String value) {
            return new CallResult(Outcome.OK, value, Optional.empty(), Optional.empty());
        }

        static CallResult read(String value, Freshness freshness) {
            return new CallResult(Outcome.OK, value, Optional.empty(), Optional.of(freshness));
        }

        /** A write that certainly had no effect. */
        static CallResult refused(String value, String why) {
            return new CallResult(Outcome.FAIL, value, Optional.of(why), Optional.empty());
        }

        /**
         * A write without an answer. It certainly had no effect if there was no connection, or the agent knew no leader to forward
         * it to. Otherwise it may have had one, or may still have.
         */
        static CallResult failedWrite(String value, ClientException e) {
            e.throwIfIncompleteAnswer();
            boolean noLeader = e instanceof ApiException answer && answer.isNoLeader();
            boolean noEffect = noLeader || e.getCause() instanceof ConnectException;
            return new CallResult(
                    noEffect ? Outcome.FAIL : Outcome.INFO, value, Optional.of(e.inOneWord()), Optional.empty());
        }

        /** Makes a write that returns whether the cluster accepted it. */
        static CallResult ofWrite(String value, BooleanSupplier call) {
            try {
                return call.getAsBoolean() ? ok(value) : refused(value, "changed meanwhile");
            } catch (ClientException e) {
                return failedWrite(value, e);
            }
        }
    }
}
