package io.nonet.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Supplier;

/**
 * A call of a client, an answer to it, and what the client must make of that.
 *
 * @param marked the answer in JSON with bare names and single quotes. A {@code +} before a name marks a field that Nonet needs, a
 *     {@code *} a key of a map.
 */
record Endpoint(String name, String marked, Supplier<?> call, Object expected) {

    private static final JsonMapper RELAXED = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_UNQUOTED_FIELD_NAMES, JsonReadFeature.ALLOW_SINGLE_QUOTES)
            .build();

    String answer() {
        return keeping((path, field) -> true);
    }

    String answerWithout(String dropped) {
        return keeping((path, field) -> !path.equals(dropped));
    }

    /** The answer with only the needed fields and what contains them. */
    String leastAnswer() {
        return keeping((path, field) -> field.contains("\"+") || field.startsWith("\"*"));
    }

    /** The paths of the needed fields. */
    Set<String> needed() {
        Set<String> needed = new LinkedHashSet<>();
        keeping((path, field) -> {
            if (field.startsWith("\"+")) {
                needed.add(path);
            }
            return true;
        });
        return needed;
    }

    /** @param keep gets a field's path, and its marked name and value as JSON */
    private String keeping(BiPredicate<String, String> keep) {
        try {
            return copy(RELAXED.readTree(marked), "", keep).toString();
        } catch (JsonProcessingException e) {
            throw new AssertionError(name, e);
        }
    }

    private static JsonNode copy(JsonNode json, String path, BiPredicate<String, String> keep) {
        if (json.isArray()) {
            ArrayNode copy = RELAXED.createArrayNode();
            json.forEach(element -> copy.add(copy(element, path.isEmpty() ? "" : path + "[]", keep)));
            return copy;
        }
        if (!json.isObject()) {
            return json;
        }
        ObjectNode copy = RELAXED.createObjectNode();
        json.forEachEntry((marked, value) -> {
            String name = marked.replaceFirst("^[+*]", "");
            boolean isKey = marked.startsWith("*");
            String below = path.isEmpty() ? (isKey ? "" : name) : path + "." + (isKey ? "*" : name);
            if (keep.test(below, "\"" + marked + "\":" + value)) {
                copy.set(name, copy(value, below, keep));
            }
        });
        return copy;
    }

    @Override
    public String toString() {
        return name;
    }
}
