package io.nonet.client.consul;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.util.StdConverter;
import io.nonet.client.internal.Json;

/** Converts the service checks of a Consul session from and to JSON. Consul uses an object for each of them, but a plain ID for a node check. */
final class ServiceCheckIds {
    private ServiceCheckIds() {}

    static final class Writer extends StdConverter<String, JsonNode> {
        @Override
        public JsonNode convert(String id) {
            return Json.object().put("ID", id);
        }
    }

    static final class Reader extends StdConverter<JsonNode, String> {
        @Override
        public String convert(JsonNode check) {
            return check.path("ID").asText();
        }
    }
}
