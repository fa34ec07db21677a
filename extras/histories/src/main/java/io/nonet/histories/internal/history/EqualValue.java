package io.nonet.histories.internal.history;

import static io.nonet.client.internal.JsonNodes.valuesOf;
import static java.util.stream.Collectors.toMap;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;

/** Compares values of histories: 3 equals 3.0, and the order of an object's fields does not matter. */
public final class EqualValue {
    private EqualValue() {}

    /** An object that is equal for equal values, for use as a map key. */
    public static Object of(JsonNode value) {
        if (value.isNumber()) {
            return value.decimalValue().stripTrailingZeros();
        }
        if (value instanceof ObjectNode) {
            return value.properties().stream().collect(toMap(Map.Entry::getKey, field -> of(field.getValue())));
        }
        if (value instanceof ArrayNode) {
            return valuesOf(value).map(EqualValue::of).toList();
        }
        return value;
    }
}
