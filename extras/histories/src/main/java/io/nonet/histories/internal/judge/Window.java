package io.nonet.histories.internal.judge;

import static java.util.Objects.requireNonNull;

import io.nonet.histories.internal.history.Operation;
import java.util.List;
import java.util.Optional;

/**
 * A short excerpt of a history of client calls that is enough to show a consistency violation.
 *
 * @param key the key; empty if the history has only one object
 * @param reason the contradiction, in a sentence
 * @param operations that show it, in the order in which they began
 */
public record Window(Optional<String> key, String reason, List<Operation> operations) {
    public Window {
        requireNonNull(key, "key");
        requireNonNull(reason, "reason");
        operations = List.copyOf(operations);
    }
}
