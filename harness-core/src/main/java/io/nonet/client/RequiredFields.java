package io.nonet.client;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.nonet.client.internal.Json;
import io.nonet.client.internal.MayBeAbsent;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the fields that an answer lacks.
 *
 * <p>Each component of one of Nonet's records is required, unless it is marked {@link MayBeAbsent}. Null counts as missing, except for
 * lists, maps and nullable components: Go writes null for an empty slice, map or pointer. The records of users are not checked.
 *
 * @param ofCall what one call needs besides
 */
record RequiredFields(List<OfCall> ofCall) {

    static final RequiredFields OF_RECORDS = new RequiredFields(List.of());

    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            return !type.isRecord() || !type.getName().startsWith("io.nonet.")
                    ? List.of()
                    : Arrays.stream(type.getRecordComponents()).map(Field::of).toList();
        }
    };

    /** A field that must be present, if only as null. With a condition, only in answers in which that field is true. */
    record OfCall(@Nullable String condition, String path) {}

    private record Field(String name, JavaType type, boolean mayBeAbsent, boolean mayBeNull) {
        static Field of(RecordComponent component) {
            JavaType type = Json.MAPPER.constructType(component.getGenericType());
            JsonProperty property = component.getAccessor().getAnnotation(JsonProperty.class);
            String name = Character.toUpperCase(component.getName().charAt(0))
                    + component.getName().substring(1);
            return new Field(
                    property == null ? name.replaceFirst("Id$", "ID") : property.value(),
                    type,
                    component.isAnnotationPresent(MayBeAbsent.class),
                    type.isContainerType() || component.getAnnotatedType().isAnnotationPresent(Nullable.class));
        }
    }

    RequiredFields and(@Nullable String condition, String... paths) {
        List<OfCall> more = new ArrayList<>(ofCall);
        Arrays.stream(paths).forEach(path -> more.add(new OfCall(condition, path)));
        return new RequiredFields(List.copyOf(more));
    }

    /** The paths of the missing fields, as {@link UnexpectedAnswerException#missingFields} describes them. */
    Set<String> missingIn(JsonNode answer, JavaType type) {
        Set<String> missing = new LinkedHashSet<>();
        Iterable<JsonNode> values = type.isContainerType() ? answer : List.of(answer);
        for (JsonNode value : values) {
            collect(value, type.isContainerType() ? type.getContentType() : type, "", missing);
            for (OfCall field : ofCall) {
                boolean applies = field.condition() == null
                        || at(value, field.condition()).asBoolean();
                if (value.isObject() && applies && at(value, field.path()).isMissingNode()) {
                    missing.add(field.path());
                }
            }
        }
        return missing;
    }

    private static void collect(JsonNode json, JavaType type, String path, Set<String> missing) {
        if (type.isContainerType()) {
            String elements = path + (type.isMapLikeType() ? ".*" : "[]");
            json.forEach(element -> collect(element, type.getContentType(), elements, missing));
        } else if (json.isObject()) {
            for (Field field : FIELDS.get(type.getRawClass())) {
                JsonNode value = child(json, field.name());
                String fieldPath = path.isEmpty() ? field.name() : path + "." + field.name();
                if (!field.mayBeAbsent() && (value.isMissingNode() || (value.isNull() && !field.mayBeNull()))) {
                    missing.add(fieldPath);
                }
                collect(value, field.type(), fieldPath, missing);
            }
        }
    }

    private static JsonNode at(JsonNode json, String path) {
        JsonNode found = json;
        for (String name : path.split("\\.", -1)) {
            found = child(found, name);
        }
        return found;
    }

    /** Ignores case, as {@link Json} does. */
    private static JsonNode child(JsonNode json, String name) {
        return json.has(name)
                ? json.path(name)
                : json.properties().stream()
                        .filter(field -> field.getKey().equalsIgnoreCase(name))
                        .map(Map.Entry::getValue)
                        .findFirst()
                        .orElse(MissingNode.getInstance());
    }
}
