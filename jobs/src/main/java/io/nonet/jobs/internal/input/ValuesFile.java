package io.nonet.jobs.internal.input;

import static io.nonet.client.internal.JsonNodes.forEachField;
import static io.nonet.client.internal.JsonNodes.valuesOf;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import io.nonet.client.internal.Json;
import io.nonet.jobs.internal.vault.Engines;
import io.nonet.support.internal.FileErrors;
import io.nonet.support.internal.Utf8;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads files with Consul keys, Nomad variables or secrets. Messages never contain a value: it may be a secret. */
public final class ValuesFile {
    private final BiFunction<String, @Nullable Throwable, RuntimeException> refusal;

    /** @param refusal makes the exception for a wrong file, of a message and perhaps a cause */
    public ValuesFile(BiFunction<String, @Nullable Throwable, RuntimeException> refusal) {
        this.refusal = refusal;
    }

    public Map<String, String> consulKeys(Path file) {
        String text = text(file);
        if (!text.stripLeading().startsWith("[")) {
            return lines(file, text);
        }
        Map<String, String> keys = new LinkedHashMap<>();
        for (JsonNode entry : json(file, text)) {
            String key = entry.path("key").asText("");
            if (key.isEmpty()) {
                throw refusal.apply(file + ": expected what consul kv export prints, found an entry without key", null);
            }
            keys.put(key, decoded(file, key, entry.path("value").asText("")));
        }
        return keys;
    }

    private String decoded(Path file, String key, String value) {
        try {
            return new String(Base64.getDecoder().decode(value), UTF_8);
        } catch (IllegalArgumentException e) {
            throw refusal.apply(
                    file + ": expected the value of " + key + " in base64, as consul kv export prints it", e);
        }
    }

    public Map<String, Map<String, String>> nomadVariables(Path file) {
        String text = text(file);
        if (!text.stripLeading().startsWith("{") && !text.stripLeading().startsWith("[")) {
            // What stands before the equals sign may be a line of a value.
            return byPath(
                    lines(file, text),
                    name -> file
                            + ": expected only lines PATH/ITEM=VALUE, such as nomad/jobs/shop/password=…; a value of several lines needs JSON");
        }
        Map<String, Map<String, String>> variables = new LinkedHashMap<>();
        JsonNode json = json(file, text);
        for (JsonNode variable : json.isArray() ? json : List.of(json)) {
            Map<String, String> items = new LinkedHashMap<>();
            variable.path("Items")
                    .properties()
                    .forEach(item -> items.put(item.getKey(), item.getValue().asText()));
            if (items.isEmpty() || variable.path("Path").asText("").isEmpty()) {
                throw refusal.apply(file + ": expected Path and Items, as nomad var get -out json prints them", null);
            }
            variables.put(variable.path("Path").asText(), items);
        }
        return variables;
    }

    public Map<String, Map<String, String>> secrets(Path file) {
        String text = text(file);
        if (!text.stripLeading().startsWith("{")) {
            // What stands before the equals sign may be a line of a value, such as the last of a key in base64.
            Map<String, String> values = lines(file, text);
            if (!values.keySet().stream()
                    .allMatch(name -> !name.endsWith("/") && Engines.isPath(name.replaceAll("^/|/[^/]*$", "")))) {
                throw refusal.apply(
                        file
                                + ": expected only lines ENGINE/PATH/KEY=VALUE, such as kv/shop/db/password=…; a value of several lines needs JSON",
                        null);
            }
            return byPath(values);
        }
        Map<String, Map<String, String>> secrets = new LinkedHashMap<>();
        forEachField(json(file, text), (path, keys) -> {
            if (!keys.isObject() || !Engines.isPath(path) || valuesOf(keys).anyMatch(JsonNode::isContainerNode)) {
                throw refusal.apply(
                        file
                                + ": expected paths with their keys and texts, such as {\"kv/shop/db\": {\"password\": \"…\"}}, found something else at "
                                + path + "; nested values need --vault-setup",
                        null);
            }
            secrets.put(
                    path,
                    keys.properties().stream()
                            .collect(Collectors.toMap(
                                    Map.Entry::getKey, key -> key.getValue().asText())));
        });
        return secrets;
    }

    /**
     * Groups values named {@code PATH/ITEM} by their paths.
     *
     * @throws RuntimeException if a name has another format than {@code PATH/ITEM}
     */
    public Map<String, Map<String, String>> byPath(Map<String, String> values) {
        return byPath(
                values, name -> "Nomad variable " + name + ": expected PATH/ITEM, such as nomad/jobs/shop/password");
    }

    /**
     * Groups values by their paths, and refuses another name with a message of the caller's.
     *
     * @param error the message for a name of another format
     */
    public Map<String, Map<String, String>> byPath(Map<String, String> values, UnaryOperator<String> error) {
        Map<String, Map<String, String>> variables = new LinkedHashMap<>();
        values.forEach((name, value) -> {
            int slash = name.lastIndexOf('/');
            if (slash < 1 || slash == name.length() - 1) {
                throw refusal.apply(error.apply(name), null);
            }
            variables
                    .computeIfAbsent(name.substring(0, slash), path -> new LinkedHashMap<>())
                    .put(name.substring(slash + 1), value);
        });
        return variables;
    }

    private Map<String, String> lines(Path file, String text) {
        Map<String, String> values = new LinkedHashMap<>();
        int number = 0;
        for (String line : text.lines().toList()) {
            number++;
            if (line.isBlank() || line.startsWith("#")) {
                continue;
            }
            int equals = line.indexOf('=');
            if (equals < 1) {
                throw refusal.apply(file + ":" + number + ": expected PATH=VALUE", null);
            }
            values.put(line.substring(0, equals).strip(), line.substring(equals + 1));
        }
        return values;
    }

    /**
     * Parses a text as JSON.
     *
     * @throws RuntimeException without the text, if it is no JSON
     */
    public JsonNode json(Path file, String text) {
        try {
            return requireNonNullElse(Json.parse(text, JsonNode.class), NullNode.getInstance());
        } catch (JsonProcessingException e) {
            // Without the cause, which quotes the text.
            throw refusal.apply(
                    file + ": expected JSON, found a syntax error"
                            + (e.getLocation() == null
                                    ? ""
                                    : " at line " + e.getLocation().getLineNr()),
                    null);
        }
    }

    /** A job or its variables without a byte order mark, which Nomad skips in HCL and refuses in JSON. */
    public String asNomadReads(String name, String text) {
        String unmarked = Utf8.withoutMark(text);
        return unmarked.stripLeading().startsWith("{") ? requireNoMark(name, text, "Nomad") : unmarked;
    }

    /**
     * Returns a text for a program that takes no byte order mark.
     *
     * @throws RuntimeException if the text begins with a byte order mark
     */
    public String requireNoMark(String name, String text, String program) {
        if (text.startsWith(Utf8.BYTE_ORDER_MARK)) {
            throw refusal.apply(name + ": " + Utf8.MARK_REFUSED.formatted(program), null);
        }
        return text;
    }

    /**
     * Reads a file as UTF-8.
     *
     * @throws RuntimeException if the file cannot be read
     */
    public String text(Path file) {
        return Utf8.withoutMark(asSaved(file));
    }

    /** The text with its byte order mark. */
    public String asSaved(Path file) {
        try {
            new ParserLimits(refusal).requireSize(file.toString(), Files.size(file));
            return Utf8.decode(Files.readAllBytes(file));
        } catch (IOException e) {
            throw refusal.apply("Cannot read " + file + ": " + FileErrors.reason(e), e);
        }
    }
}
