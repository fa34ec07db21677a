package io.nonet.jobs.internal.model;

import static io.nonet.client.internal.JsonNodes.forEachField;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.jobs.internal.values.Texts;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One object in a job's JSON, with typed access to its fields for the classes that build the {@link JobModel}. A field that is missing is
 * read like one that is null.
 */
record Block(JsonNode json, String pointer, Function<String, Origin> origins) {
    Origin origin() {
        return origins.apply(pointer);
    }

    boolean exists() {
        return json.isObject();
    }

    /** @param path such as {@code Connect/SidecarTask} */
    Block block(String path) {
        return new Block(json.at("/" + path), pointer + "/" + path, origins);
    }

    /** The objects in a list, or the values of a map. */
    List<Block> blocks(String path) {
        Block all = block(path);
        Stream<String> keys = all.json.isArray()
                ? IntStream.range(0, all.json.size()).mapToObj(Integer::toString)
                : all.json.properties().stream()
                        .map(field -> field.getKey().replace("~", "~0").replace("/", "~1"));
        return keys.map(all::block).filter(Block::exists).toList();
    }

    /** Empty if there is none. */
    String text(String path) {
        return json.at("/" + path).asText("");
    }

    /** All texts below a field. */
    List<String> texts(String path) {
        return Texts.in(json.at("/" + path)).toList();
    }

    /** The fields of an object, as texts. */
    Map<String, String> map(String path) {
        Map<String, String> fields = new LinkedHashMap<>();
        forEachField(json.at("/" + path), (name, value) -> fields.put(name, value.asText("")));
        return Collections.unmodifiableMap(fields);
    }

    /** The texts of all fields of this name, at any depth. */
    List<String> findTexts(String field) {
        return json.findValues(field).stream().map(value -> value.asText("")).toList();
    }

    /** Whether a list or an object has anything in it. */
    boolean hasAny(String path) {
        return !json.at("/" + path).isEmpty();
    }

    Optional<Block> givenBlock(String path) {
        return Optional.of(block(path)).filter(Block::exists);
    }

    Optional<String> givenText(String path) {
        return Optional.of(text(path)).filter(text -> !text.isEmpty());
    }

    Optional<Integer> number(String path) {
        return given(path).map(JsonNode::asInt);
    }

    Optional<Duration> time(String path) {
        return given(path).map(nanos -> Duration.ofNanos(nanos.asLong()));
    }

    Duration timeOrZero(String path) {
        return time(path).orElse(Duration.ZERO);
    }

    Optional<Boolean> flag(String path) {
        return given(path).map(JsonNode::asBoolean);
    }

    boolean isTrue(String path) {
        return flag(path).orElse(false);
    }

    private Optional<JsonNode> given(String path) {
        return Optional.of(json.at("/" + path)).filter(value -> value.isValueNode() && !value.isNull());
    }
}
