package io.nonet.client.internal;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** What {@link JsonNode} itself offers only from Jackson 2.19 on. Users' builds may have 2.17. */
public final class JsonNodes {
    private JsonNodes() {}

    /** The elements of a list, or the values of an object; none for all else. */
    public static Stream<JsonNode> valuesOf(JsonNode node) {
        return StreamSupport.stream(node.spliterator(), false);
    }

    public static void forEachField(JsonNode node, BiConsumer<String, JsonNode> action) {
        node.properties().forEach(field -> action.accept(field.getKey(), field.getValue()));
    }
}
