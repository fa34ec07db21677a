package io.nonet.digitalocean.internal.api;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.nonet.client.internal.Json;
import io.nonet.support.internal.MessageText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import okhttp3.Headers;

/** Sends one API call and returns the answer, even if it is an error; never repeats the call. */
@FunctionalInterface
public interface Exchange {
    /**
     * Sends the call once.
     *
     * @throws IOException if no complete answer came; the API may have carried out the call, unless the connection was refused
     */
    Reply send(Call call) throws IOException;

    /**
     * A call of the API.
     *
     * @param path begins with {@code /v2/}; includes the query, percent-encoded
     */
    record Call(String method, String path, Optional<JsonNode> body) {
        static Call get(String path) {
            return new Call("GET", path, Optional.empty());
        }

        static Call delete(String path) {
            return new Call("DELETE", path, Optional.empty());
        }

        static Call post(String path, JsonNode body) {
            return new Call("POST", path, Optional.of(body));
        }

        static Call put(String path, JsonNode body) {
            return new Call("PUT", path, Optional.of(body));
        }

        /** Returns a text such as {@code GET /v2/droplets}, for messages. */
        @Override
        public String toString() {
            return method + " " + path;
        }
    }

    /** The answer to a call; {@code body} is empty if there was none. */
    record Reply(int status, Headers headers, String body) {
        private static final int LONGEST_REASON = 300;
        private static final Pattern TITLE = Pattern.compile("(?is)<title[^>]*>(.*?)</title>");

        /** The value of a header; empty if it is missing, or not a number of at most nine digits. */
        OptionalInt number(String header) {
            String text = requireNonNullElse(headers.get(header), "");
            return text.matches("[0-9]{1,9}") ? OptionalInt.of(Integer.parseInt(text)) : OptionalInt.empty();
        }

        /** The parsed body; {@link MissingNode} if it is not JSON. */
        JsonNode json() {
            try {
                JsonNode parsed = Json.parse(body, JsonNode.class);
                return parsed == null ? MissingNode.getInstance() : parsed;
            } catch (JsonProcessingException e) {
                return MissingNode.getInstance();
            }
        }

        /** The error message in one line, from the usual error object, from the one that calls for tags return, or from a proxy's page. */
        String reason() {
            JsonNode json = json();
            if (json.path("message").isTextual()) {
                String request = json.path("request_id").asText("");
                return oneLine(json.path("message").asText()) + (request.isEmpty() ? "" : " (request " + request + ")");
            }
            List<String> parts = new ArrayList<>();
            if (json.path("error").isTextual()) {
                parts.add(json.path("error").asText());
            }
            json.path("messages").forEach(message -> parts.add(message.asText()));
            if (!parts.isEmpty()) {
                return oneLine(String.join("; ", parts));
            }
            if (body.stripLeading().startsWith("<")) {
                Matcher title = TITLE.matcher(body);
                return "a web page: " + oneLine(title.find() ? title.group(1) : body.replaceAll("(?s)<[^>]*>", " "));
            }
            return body.isBlank() ? "(no explanation)" : oneLine(body);
        }

        private static String oneLine(String text) {
            return MessageText.shortened(MessageText.oneLine(text), LONGEST_REASON);
        }
    }
}
