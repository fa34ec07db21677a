package io.nonet.jobs.internal.render;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Records how a job template uses one variable, for example as a list or as an object, and so which shape its placeholder must have. */
final class ValueUse {
    private static final int DEEPEST = 10;

    private final Map<String, ValueUse> fields = new TreeMap<>();
    private final int depth;
    private @Nullable ValueUse element;
    private boolean hasKeys;
    private JsonNode value = Placeholder.TEXT;

    ValueUse(int depth) {
        this.depth = depth;
    }

    ValueUse field(String name) {
        return depth >= DEEPEST ? this : fields.computeIfAbsent(name, any -> new ValueUse(depth + 1));
    }

    /** Makes it a list, or a map. */
    ValueUse element(boolean withKeys) {
        if (depth >= DEEPEST) {
            return this;
        }
        hasKeys |= withKeys;
        if (element == null) {
            element = new ValueUse(depth + 1);
        }
        return element;
    }

    /** Keeps the most demanding of all wishes, and of equal ones the first. */
    void wants(JsonNode wish) {
        if (demand(wish) > demand(value)) {
            value = wish;
        }
    }

    private static int demand(JsonNode wish) {
        if (wish.equals(Placeholder.TEXT)) {
            return 0;
        }
        return wish.equals(Placeholder.NUMBER) ? 1 : wish.isBoolean() ? 2 : 3;
    }

    ObjectNode placeholdersOfFields() {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        fields.forEach((name, field) -> object.set(name, field.placeholder()));
        return object;
    }

    private JsonNode placeholder() {
        if (!fields.isEmpty()) {
            return placeholdersOfFields();
        }
        if (element == null) {
            return value;
        }
        // One element, so that the body of a loop is checked.
        return hasKeys
                ? JsonNodeFactory.instance.objectNode().set(Placeholder.TEXT.asText(), element.placeholder())
                : JsonNodeFactory.instance.arrayNode().add(element.placeholder());
    }
}
