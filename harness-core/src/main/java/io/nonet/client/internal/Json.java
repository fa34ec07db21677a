package io.nonet.client.internal;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes JSON as Consul and Nomad do: names in UpperCamelCase, times and durations in Go's formats. Missing and null
 * strings and collections become empty ones, and null elements are left out. Only {@code ApiAnswer} and {@code LineStream} check that
 * required fields are there.
 */
public final class Json {

    private static final JsonSetter.Value EMPTY = JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY);

    private static final String GO_ZERO_TIME = "0001-01-01T00:00:00Z";

    public static final JsonMapper MAPPER = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .propertyNamingStrategy(PropertyNamingStrategies.UPPER_CAMEL_CASE)
            // As Go reads names: a component id takes the field ID, too.
            .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_PROPERTIES)
            // Nomad's states are in lower case.
            .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
            .withConfigOverride(String.class, text -> text.setSetterInfo(EMPTY))
            .withConfigOverride(List.class, list -> list.setSetterInfo(EMPTY))
            .withConfigOverride(Map.class, map -> map.setSetterInfo(EMPTY))
            // A nil pointer in a map or slice, such as a deployment's group from Nomad 1.11.0 on.
            .defaultSetterInfo(JsonSetter.Value.forContentNulls(Nulls.SKIP))
            .addModule(new SimpleModule("go-time")
                    .addDeserializer(Instant.class, new InstantReader())
                    .addDeserializer(Duration.class, new DurationReader())
                    .addSerializer(Duration.class, new DurationWriter()))
            .build();

    private Json() {}

    public static ObjectNode object() {
        return MAPPER.createObjectNode();
    }

    /**
     * Parses one line of JSON.
     *
     * @throws JsonProcessingException if it does not match the type
     */
    public static <T> @Nullable T parse(String line, Class<T> type) throws JsonProcessingException {
        return MAPPER.readValue(line, type);
    }

    /**
     * Converts a part of a JSON document to a value.
     *
     * @throws IllegalArgumentException if it does not match the type
     */
    public static <T> T convert(JsonNode node, Class<T> type) {
        return MAPPER.convertValue(node, type);
    }

    public static byte[] write(Object value) {
        try {
            return MAPPER.writeValueAsBytes(value);
        } catch (JsonProcessingException failure) {
            throw new IllegalArgumentException("Can't be sent as JSON: " + value.getClass(), failure);
        }
    }

    /** Reads a time in RFC 3339, or in nanoseconds since 1970. Go's zero time becomes null. */
    private static final class InstantReader extends JsonDeserializer<Instant> {
        @Override
        public @Nullable Instant deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            if (parser.currentToken() == JsonToken.VALUE_NUMBER_INT) {
                long nanos = parser.getLongValue();
                return nanos == 0 ? null : Instant.EPOCH.plusNanos(nanos);
            }
            String text = parser.getText();
            return text.isEmpty() || text.equals(GO_ZERO_TIME) ? null : Instant.parse(text);
        }
    }

    private static final class DurationReader extends JsonDeserializer<Duration> {
        @Override
        public @Nullable Duration deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            if (parser.currentToken() == JsonToken.VALUE_NUMBER_INT) {
                return Duration.ofNanos(parser.getLongValue());
            }
            return parser.getText().isEmpty() ? null : GoDuration.parse(parser.getText());
        }
    }

    private static final class DurationWriter extends JsonSerializer<Duration> {
        @Override
        public void serialize(Duration value, JsonGenerator out, SerializerProvider provider) throws IOException {
            out.writeString(GoDuration.format(value));
        }
    }
}
