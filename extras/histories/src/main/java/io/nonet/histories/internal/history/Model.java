package io.nonet.histories.internal.history;

import static java.util.Comparator.comparingLong;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The kinds of objects on which the calls of a recorded history work, such as registers and locks. */
public enum Model {
    /** A value with reads, writes and compare-and-set. */
    REGISTER,
    /** A lock that one process can hold at a time. */
    LOCK,
    /** A set that only grows. */
    SET,
    /** A queue of units of work. */
    QUEUE,
    /** A value that is written, and watched for changes. */
    WATCH;

    /** Returns its operations, as they are named in history files. */
    public Set<String> functions() {
        return switch (this) {
            case REGISTER -> Set.of("read", "write", "cas");
            case LOCK -> Set.of("acquire", "release");
            case SET -> Set.of("add", "read");
            case QUEUE -> Set.of("enqueue", "dequeue");
            case WATCH -> Set.of("watch", "write");
        };
    }

    /** Returns its name in lower case. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /**
     * The model that has the functions of most events. If several have as many, the first of them, so a history with only reads is
     * one of a register.
     */
    static Model of(List<HistoryEvent> events) {
        // Of equal ones max returns the first.
        return Stream.of(values())
                .max(comparingLong(model -> model.count(events)))
                .orElseThrow();
    }

    private long count(List<HistoryEvent> events) {
        Set<String> functions = functions();
        return events.stream()
                .filter(event -> functions.contains(event.function()))
                .count();
    }

    /** The problem with the value of an event; empty if it is valid. */
    Optional<String> problem(HistoryEvent event) {
        String asked = event.isRequest() ? event.function() : "";
        String answered = event.ok() ? event.function() : "";
        JsonNode value = event.value();
        String expected = "";
        if (this == REGISTER && asked.equals("cas") && !isPair(value)) {
            expected = "[old,new] for a cas";
        } else if (this == LOCK && answered.equals("acquire") && !value.isNull() && !isWhole(value)) {
            expected = "a whole fencing number or null for an acquire";
        } else if (this == SET && answered.equals("read") && !value.isArray()) {
            expected = "an array of all elements for a read";
        } else if (this == WATCH && asked.equals("watch") && !value.isNull() && !isIndex(value)) {
            expected = "an index, or null for a watch";
        } else if (this == WATCH && answered.equals("watch") && !(isPair(value) && isIndex(value.path(0)))) {
            expected = "[index,value] for the answer to a watch";
        } else if (this == QUEUE && asked.equals("enqueue") && value.isNull()) {
            expected = "a unit other than null, because null means an empty queue";
        }
        return expected.isEmpty() ? Optional.empty() : Optional.of("value: expected " + expected + ", found " + value);
    }

    static boolean isPair(JsonNode value) {
        return value.isArray() && value.size() == 2;
    }

    private static boolean isIndex(JsonNode value) {
        return isWhole(value) && value.canConvertToLong() && value.longValue() >= 0;
    }

    private static boolean isWhole(JsonNode value) {
        return value.isNumber() && value.canConvertToExactIntegral();
    }
}
