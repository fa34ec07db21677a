package io.nonet.client;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.nonet.client.internal.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import nonet.internal.okhttp3.Headers;
import org.jspecify.annotations.Nullable;

/** A complete answer of an agent: status, headers and body. */
public final class ApiAnswer {

    private static final TypeFactory TYPES = Json.MAPPER.getTypeFactory();

    private final ApiCallName call;
    private final int status;
    private final Headers headers;
    private final byte[] body;
    private final AnsweringAgent respondent;
    private final RequiredFields requiredFields;
    private final List<String> requiredHeaders;

    ApiAnswer(
            ApiCallName call,
            int status,
            Headers headers,
            byte[] body,
            AnsweringAgent respondent,
            RequiredFields requiredFields,
            List<String> requiredHeaders) {
        this.call = call;
        this.status = status;
        this.headers = headers;
        this.body = body;
        this.respondent = respondent;
        this.requiredFields = requiredFields;
        this.requiredHeaders = requiredHeaders;
    }

    public int status() {
        return status;
    }

    /** The first value of this header, whose name is not case-sensitive. */
    public Optional<String> header(String name) {
        return Optional.ofNullable(headers.get(name));
    }

    /** The body as UTF-8 text; empty when there is none. */
    public String text() {
        return new String(body, StandardCharsets.UTF_8);
    }

    /** The body; a new array at each call. */
    public byte[] bytes() {
        return body.clone();
    }

    /** The body as a tree. Throws {@link UnexpectedAnswerException} if it is not JSON. */
    public JsonNode json() {
        return as(JsonNode.class);
    }

    /**
     * The body, parsed as one value of this type. Throws {@link UnexpectedAnswerException} if it is something else or null, or lacks
     * {@linkplain UnexpectedAnswerException#missingFields fields}.
     */
    public <T> T as(Class<T> type) {
        Optional<T> value = read(type.getSimpleName(), TYPES.constructType(type));
        return value.orElseThrow(() -> unexpected(type.getSimpleName(), "null", null));
    }

    /** The body, parsed as a JSON array, without null elements; null and an empty body give an empty list. */
    public <T> List<T> listOf(Class<T> type) {
        Optional<List<T>> values =
                read("a list of " + type.getSimpleName(), TYPES.constructCollectionType(List.class, type));
        return values.map(List::copyOf).orElse(List.of());
    }

    /** The body, parsed as a JSON object with values of one type, without null values; null and an empty body give an empty map. */
    public <T> Map<String, T> mapOf(Class<T> type) {
        Optional<Map<String, T>> values =
                read("a map of " + type.getSimpleName(), TYPES.constructMapType(Map.class, String.class, type));
        return values.map(Map::copyOf).orElse(Map.of());
    }

    /** One field of the body, which is a JSON object. Throws {@link UnexpectedAnswerException} if it is missing or null. */
    public JsonNode field(String field) {
        JsonNode object = as(JsonNode.class);
        respondent.requireNoneMissing(call, object.hasNonNull(field) ? List.of() : List.of(field));
        return object.path(field);
    }

    /**
     * Like {@link #as}, for the answer to a change. Throws {@link UnexpectedAnswerException} if the field {@code index} is 0: the
     * change was not acknowledged then.
     */
    public <T> T recorded(Class<T> type, String index) {
        T value = as(type);
        if (field(index).asLong() == 0) {
            throw unexpected("a " + index + " above 0", "0: the change was not recorded", null);
        }
        return value;
    }

    private <T> Optional<T> read(String expected, JavaType type) {
        try {
            JsonNode json = body.length == 0 && type.isContainerType()
                    ? NullNode.getInstance()
                    : Json.MAPPER.readValue(body, JsonNode.class);
            List<String> missing = new ArrayList<>(requiredFields.missingIn(json, type));
            requiredHeaders.stream().filter(name -> header(name).isEmpty()).forEach(missing::add);
            respondent.requireNoneMissing(call, missing);
            return Optional.ofNullable(Json.MAPPER.readerFor(type).readValue(json));
        } catch (IOException failure) {
            throw unexpected(expected + " in JSON", found(), failure);
        }
    }

    /** Describes the body for an error message. Does not quote JSON, which may contain secrets. */
    private String found() {
        String type = header("Content-Type").orElse("no content type");
        String size = body.length + " bytes of " + type;
        if (type.contains("json") || body.length == 0) {
            return size;
        }
        String text = text().strip();
        return size + ": " + text.substring(0, Math.min(200, text.length()));
    }

    private UnexpectedAnswerException unexpected(String expected, String found, @Nullable Throwable cause) {
        return new UnexpectedAnswerException(call, expected, found, cause);
    }
}
