package io.nonet.observe.internal;

import static java.util.Objects.requireNonNullElse;
import static java.util.function.Function.identity;
import static java.util.stream.Collectors.toUnmodifiableMap;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonMappingException.Reference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.exc.ValueInstantiationException;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import com.fasterxml.jackson.datatype.jsr310.deser.InstantDeserializer;
import io.nonet.observe.Observation;
import io.nonet.observe.Observation.RunStarted;
import io.nonet.observe.Observation.Unknown;
import io.nonet.observe.TimedObservation;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts observations to lines of JSON, and back. */
public final class ObservationJson {
    /** The version of the schema that this code writes and reads. */
    static final String SCHEMA = "nonet-run/1";

    /** The fields that the lines of all types have. */
    private static final List<String> COMMON_FIELDS = List.of("schema", "time", "nanos", "type");

    private static final ObjectMapper MAPPER = mapper();
    /** Reads an observation whose type is already known. This is faster: to find the type, Jackson copies all fields before it. */
    private static final ObjectMapper KNOWN_TYPE_MAPPER = MAPPER.copy().addMixIn(Observation.class, WithoutType.class);

    private static final Map<String, Class<?>> TYPES = Arrays.stream(Observation.class.getPermittedSubclasses())
            .filter(type -> type != Unknown.class)
            .collect(toUnmodifiableMap(
                    type -> type.getAnnotation(JsonTypeName.class).value(), identity()));

    private ObservationJson() {}

    /** Converts an observation to a line, without the line end. Adds the schema version to the first line of a run. */
    static String toLine(TimedObservation<?> seen) {
        ObjectNode line = MAPPER.createObjectNode();
        if (seen.observation() instanceof RunStarted) {
            line.put("schema", SCHEMA);
        }
        line.put("time", seen.time().toString()).put("nanos", seen.nanos());
        if (seen.observation() instanceof Unknown unknown) {
            line.put("type", unknown.type()).setAll((ObjectNode) MAPPER.valueToTree(unknown.fields()));
        } else {
            line.setAll((ObjectNode) MAPPER.valueToTree(seen.observation()));
        }
        return line.toString();
    }

    /** The schema version in a line; empty if it has none. */
    static Optional<String> schema(String line) throws JsonProcessingException {
        return Optional.ofNullable(parse(line).get("schema")).map(JsonNode::asText);
    }

    /**
     * Converts a line to an observation. Ignores unknown fields; an unknown type becomes {@link Unknown}.
     *
     * @throws JsonProcessingException if the line is not valid JSON, or a required field is missing or invalid
     */
    public static TimedObservation<?> fromLine(String line) throws JsonProcessingException {
        ObjectNode json = parse(line);
        try {
            CommonFields common = MAPPER.treeToValue(json, CommonFields.class);
            Class<?> type = TYPES.getOrDefault(common.type(), Unknown.class);
            Observation observation = type == Unknown.class
                    ? new Unknown(
                            common.type(), MAPPER.convertValue(json.remove(COMMON_FIELDS), new TypeReference<>() {}))
                    : (Observation) KNOWN_TYPE_MAPPER.treeToValue(json, type);
            return new TimedObservation<>(common.time(), common.nanos(), observation);
        } catch (JsonMappingException e) {
            throw readable(json, e);
        }
    }

    /** Replaces Jackson's messages about missing fields and invalid values, which mention its settings and Java types. */
    private static JsonProcessingException readable(JsonNode json, JsonMappingException failure) {
        if (failure instanceof ValueInstantiationException && failure.getCause() != null) {
            String message = failure.getCause().getMessage();
            return new JsonParseException(null, message == null ? "a value is null" : message, failure);
        }
        JsonNode value = json;
        StringBuilder name = new StringBuilder();
        for (Reference part : failure.getPath()) {
            String field = part.getFieldName();
            value = field == null ? value.path(part.getIndex()) : value.path(field);
            name.append(field == null ? "[" + part.getIndex() + "]" : name.isEmpty() ? field : "." + field);
        }
        if (name.isEmpty()) {
            return failure;
        }
        String problem = value.isMissingNode() || value.isNull()
                ? " is missing"
                : " cannot be " + (value.isContainerNode() ? value.isArray() ? "this list" : "this object" : value);
        return new JsonParseException(null, "the field " + name + problem, failure);
    }

    private static ObjectNode parse(String line) throws JsonProcessingException {
        if (MAPPER.readTree(line) instanceof ObjectNode object) {
            return object;
        }
        throw new JsonParseException("it is not a JSON object");
    }

    private static ObjectMapper mapper() {
        var times = new SimpleModule()
                .addDeserializer(Duration.class, new DurationReader())
                .addDeserializer(Instant.class, new InstantReader());
        return JsonMapper.builder()
                .addModules(new JavaTimeModule(), new Jdk8Module(), times)
                .annotationIntrospector(new KebabCaseEnums())
                // Whole nanoseconds, which are exact and easy to parse. The names of these fields end with Nanos.
                .withConfigOverride(Duration.class, span -> span.setFormat(JsonFormat.Value.forPattern("NANOS")))
                .defaultPropertyInclusion(
                        JsonInclude.Value.construct(JsonInclude.Include.NON_ABSENT, JsonInclude.Include.ALWAYS))
                .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
                .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
                .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .build();
    }

    /** Jackson has a setting for this only from 2.19 on. */
    private static final class KebabCaseEnums extends JacksonAnnotationIntrospector {
        private static final long serialVersionUID = 1L;

        @Override
        public String[] findEnumValues(MapperConfig<?> config, AnnotatedClass type, Enum<?>[] values, String[] names) {
            return Arrays.stream(values)
                    .map(value -> value.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                    .toArray(String[]::new);
        }
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NONE)
    private interface WithoutType {}

    private record CommonFields(Instant time, long nanos, String type) {}

    private static final class DurationReader extends JsonDeserializer<Duration> {
        @Override
        public Duration deserialize(JsonParser json, DeserializationContext context) throws IOException {
            return Duration.ofNanos(json.getLongValue());
        }
    }

    /**
     * Parses times like Jackson, but faster if a time is in the same second as the one before. A run has thousands of lines per second, and
     * the JDK's formatter would take a third of the time of reading it.
     */
    private static final class InstantReader extends JsonDeserializer<Instant> {
        /** Group 1 is the time in whole seconds, such as {@code 2026-03-01T12:00:00}; group 2 is the fraction, if there is one. */
        private static final Pattern TIME = Pattern.compile("(.{19})(?:\\.([0-9]{1,9}))?Z");

        /** The last second that the formatter parsed, as text and as a time. One object, so that threads always see matching values. */
        private volatile Map.Entry<String, Instant> last = Map.entry("none yet", Instant.EPOCH);

        @Override
        public Instant deserialize(JsonParser json, DeserializationContext context) throws IOException {
            Matcher time = TIME.matcher(json.getText());
            if (!time.matches()) {
                return InstantDeserializer.INSTANT.deserialize(json, context);
            }
            String fraction = requireNonNullElse(time.group(2), "");
            long nanos = Long.parseLong(fraction + "0".repeat(9 - fraction.length()));
            Map.Entry<String, Instant> second = last;
            if (!second.getKey().equals(time.group(1))) {
                Instant read = InstantDeserializer.INSTANT.deserialize(json, context);
                second = Map.entry(time.group(1), read.minusNanos(nanos));
                last = second;
            }
            return second.getValue().plusNanos(nanos);
        }
    }
}
