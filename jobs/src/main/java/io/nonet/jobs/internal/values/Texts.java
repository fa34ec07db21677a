package io.nonet.jobs.internal.values;

import static io.nonet.client.internal.JsonNodes.valuesOf;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.stream.Stream;

/** Finds texts in JSON. */
public final class Texts {
    private Texts() {}

    /** All values that are texts, at any depth. */
    public static Stream<String> in(JsonNode json) {
        return json.isTextual() ? Stream.of(json.asText()) : valuesOf(json).flatMap(Texts::in);
    }
}
