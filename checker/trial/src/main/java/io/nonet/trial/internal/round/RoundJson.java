package io.nonet.trial.internal.round;

import static io.nonet.client.internal.JsonNodes.forEachField;
import static io.nonet.client.internal.JsonNodes.valuesOf;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.fasterxml.jackson.databind.ser.std.StdSerializer;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.nonet.jobs.internal.values.Hidden;
import io.nonet.observe.Observation.RoundRecorded;
import io.nonet.observe.Redaction;
import io.nonet.scenarios.workload.Answered;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Converts a {@link RoundRecord}, the record of one disturbance, to JSON for the run file, and back. Fields that an older round lacks are
 * read as empty.
 */
public final class RoundJson {
    private static final JsonSetter.Value EMPTY = JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY);
    private static final JsonMapper MAPPER = JsonMapper.builder()
            .addModules(
                    new Jdk8Module(),
                    new JavaTimeModule(),
                    new SimpleModule()
                            .addSerializer(new HiddenWriter())
                            .addDeserializer(Hidden.class, new HiddenReader()))
            .registerSubtypes(JobObservation.class.getPermittedSubclasses())
            .addMixIn(Answered.class, AsList.class)
            .visibility(PropertyAccessor.IS_GETTER, JsonAutoDetect.Visibility.NONE)
            .visibility(PropertyAccessor.FIELD, JsonAutoDetect.Visibility.ANY)
            .withConfigOverride(Duration.class, time -> time.setFormat(JsonFormat.Value.forPattern("NANOS")))
            .withConfigOverride(
                    Instant.class, time -> time.setFormat(JsonFormat.Value.forShape(JsonFormat.Shape.STRING)))
            .withConfigOverride(String.class, text -> text.setSetterInfo(EMPTY))
            .withConfigOverride(List.class, list -> list.setSetterInfo(EMPTY))
            .withConfigOverride(Set.class, set -> set.setSetterInfo(EMPTY))
            .withConfigOverride(Map.class, map -> map.setSetterInfo(EMPTY))
            .defaultPropertyInclusion(
                    JsonInclude.Value.construct(JsonInclude.Include.NON_EMPTY, JsonInclude.Include.ALWAYS))
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private RoundJson() {}

    /** The round without secrets. Different texts stay different, so that it can be judged again even if a name is secret. */
    public static RoundRecorded write(RoundRecord round, Redaction redaction) {
        Map<String, String> replaced = new HashMap<>();
        UnaryOperator<String> hide = text -> replaced.computeIfAbsent(text, any -> {
            String redacted = redaction.apply(text);
            return redacted.equals(text) ? text : redacted + " #" + replaced.size();
        });
        return new RoundRecorded(
                round.disturbance(),
                MAPPER.convertValue(withTexts(MAPPER.valueToTree(round), hide), new TypeReference<>() {}));
    }

    /**
     * The round that a run has kept.
     *
     * @throws IllegalArgumentException if it is no round
     */
    public static RoundRecord read(RoundRecorded recorded) {
        Map<String, Object> fields = new HashMap<>(recorded.round());
        // Earlier releases kept only the words of the first trouble.
        if (fields.get("trouble") instanceof String words) {
            fields.put("troubles", Troubles.throughout(words));
        }
        return MAPPER.convertValue(fields, RoundRecord.class);
    }

    /** Another value with parts of rounds as JSON, without secrets. */
    public static String text(Record value, Redaction redaction) {
        return withTexts(MAPPER.valueToTree(value), redaction::apply).toString();
    }

    /** Reads {@link #text}. */
    public static <T extends Record> T read(String text, Class<T> type) throws IOException {
        return MAPPER.readValue(text, type);
    }

    /** Changes the names of fields, too: those of maps are paths and names. */
    private static JsonNode withTexts(JsonNode json, UnaryOperator<String> change) {
        if (json.isArray()) {
            return MAPPER.createArrayNode()
                    .addAll(valuesOf(json)
                            .map(element -> withTexts(element, change))
                            .toList());
        }
        if (json.isObject()) {
            ObjectNode changed = MAPPER.createObjectNode();
            forEachField(json, (name, value) -> changed.set(change.apply(name), withTexts(value, change)));
            return changed;
        }
        return json.isTextual() ? TextNode.valueOf(change.apply(json.asText())) : json;
    }

    /** A round has thousands of requests, which would mostly be the names of their fields. */
    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    @JsonPropertyOrder({"target", "startNanos", "latency", "body", "error"})
    private interface AsList {}

    private static final class HiddenWriter extends StdSerializer<Hidden<?>> {
        private static final long serialVersionUID = 1L;

        HiddenWriter() {
            super(Hidden.class, false);
        }

        @Override
        public boolean isEmpty(SerializerProvider provider, Hidden<?> value) {
            return true;
        }

        @Override
        public void serialize(Hidden<?> value, JsonGenerator out, SerializerProvider provider) throws IOException {
            out.writeNull();
        }
    }

    private static final class HiddenReader extends JsonDeserializer<Hidden<?>> {
        @Override
        public Hidden<?> deserialize(JsonParser in, DeserializationContext context) throws IOException {
            in.skipChildren();
            return Hidden.absent();
        }

        @Override
        public Hidden<?> getNullValue(DeserializationContext context) {
            return Hidden.absent();
        }
    }
}
