package io.nonet.histories.internal.history;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The recorded calls of all clients on one kind of object, such as a register or a lock, as in Jepsen. A {@link io.nonet.histories.internal.judge.Judge}
 * checks it for consistency.
 *
 * @param model what the operations work on
 * @param initial the initial value of all keys
 * @param initialByKey the initial values of keys that differ from it
 * @param operations the operations that can be judged, in the order in which they began
 * @param unjudged the keys that were left out, because it is unclear what happened to them
 * @param problems why they were left out, and other problems, in order
 * @param cutOff whether the record ends in the middle of a line
 */
public record History(
        Model model,
        JsonNode initial,
        Map<String, JsonNode> initialByKey,
        List<Operation> operations,
        Set<String> unjudged,
        List<Problem> problems,
        boolean cutOff) {
    public History {
        requireNonNull(model, "model");
        requireNonNull(initial, "initial");
        initialByKey = Map.copyOf(initialByKey);
        operations = List.copyOf(operations);
        unjudged = Set.copyOf(unjudged);
        problems = List.copyOf(problems);
    }

    /** The operations of each key, in the order of the keys' first operations. */
    public Map<Optional<String>, List<Operation>> byKey() {
        return operations.stream().collect(groupingBy(Operation::key, LinkedHashMap::new, toList()));
    }

    /** The part of the history with this key prefix. */
    public History only(String prefix) {
        return with(operations.stream()
                .filter(operation -> operation.key().orElse("").startsWith(prefix))
                .toList());
    }

    /** Returns a copy of this history with all reads treated as stale reads, which any server may have answered. */
    public History relaxed() {
        return with(operations.stream().map(Operation::relaxed).toList());
    }

    private History with(List<Operation> others) {
        return new History(model, initial, initialByKey, others, unjudged, problems, cutOff);
    }

    /** The initial value of a key. */
    public JsonNode initial(Optional<String> key) {
        return key.map(initialByKey::get).orElse(initial);
    }
}
