package io.nonet.histories.internal.history;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.observe.Freshness;
import io.nonet.observe.Outcome;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A request of a process, or the answer to one.
 *
 * @param line counted from 1
 * @param outcome the outcome in an answer; empty for a request
 * @param key empty if the file has only one object
 * @param value JSON null if there is none
 * @param time in nanoseconds, from any origin
 * @param target the agent that got the request; empty if unknown
 */
record HistoryEvent(
        int line,
        Optional<Outcome> outcome,
        String process,
        String function,
        Optional<String> key,
        JsonNode value,
        OptionalLong time,
        Optional<String> target,
        Optional<Freshness> freshness) {
    /** Returns a copy of this event with another key and value. */
    HistoryEvent with(JsonNode otherKey, JsonNode otherValue) {
        String name = otherKey.isTextual() ? otherKey.asText() : otherKey.toString();
        return new HistoryEvent(
                line, outcome, process, function, Optional.of(name), otherValue, time, target, freshness);
    }

    boolean isRequest() {
        return outcome.isEmpty();
    }

    boolean ok() {
        return outcome.filter(Outcome.OK::equals).isPresent();
    }
}
