package io.nonet.jobs.internal.outline;

import static io.nonet.client.internal.JsonNodes.forEachField;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The lines of a job's blocks in its file, by their pointers in the job's JSON.
 *
 * <p>Nomad's parser tells no lines, and the JSON has other blocks than the file: {@code dynamic} makes some, and Nonet adds, moves and
 * removes some. So blocks are paired by their names where the file spells them out, and only the others by their order.
 */
public final class BlockLines {
    /** The names in HCL that do not follow from those in JSON. */
    private static final Map<String, String> NAMES = Map.ofEntries(
            Map.entry("TaskGroups", "group"),
            Map.entry("ReservedPorts", "port"),
            Map.entry("DynamicPorts", "port"),
            Map.entry("Affinities", "affinity"),
            Map.entry("Identities", "identity"),
            Map.entry("ReschedulePolicy", "reschedule"),
            Map.entry("RestartPolicy", "restart"),
            Map.entry("ParameterizedJob", "parameterized"),
            Map.entry("DestPath", "destination"),
            Map.entry("Resources", "resources"),
            Map.entry("Upstreams", "upstreams"));

    /** The fields that tell blocks of a kind apart. */
    private static final Map<String, String> KEYS = Map.of(
            "group",
            "Name",
            "task",
            "Name",
            "volume",
            "Name",
            "port",
            "Label",
            "service",
            "Name",
            "check",
            "Name",
            "identity",
            "Name",
            "template",
            "DestPath");

    private final Map<String, Integer> lines = new HashMap<>();

    private BlockLines() {}

    /**
     * Reads any text.
     *
     * @param text in HCL, or a job in JSON; for any other all lines are 0
     */
    public static BlockLines of(JsonNode job, String text) {
        BlockLines found = new BlockLines();
        (text.stripLeading().startsWith("{") ? inJson(text) : inHcl(text))
                .ifPresent(part -> found.pair("", job, part, List.of()));
        return found;
    }

    /** Where a block begins, or else the block around it; 0 if that is not known. */
    public int line(String pointer) {
        Integer own = lines.get(pointer);
        return own != null ? own : pointer.isEmpty() ? 0 : line(pointer.substring(0, pointer.lastIndexOf('/')));
    }

    private static Optional<Part> inHcl(String text) {
        Optional<Part> job = HclOutline.tree(text).named("job").stream().findFirst();
        // Nomad puts each task that is outside a group into a group of its name, ahead of the others.
        job.ifPresent(found -> found.parts()
                .addAll(
                        0,
                        found.named("task").stream()
                                .map(task ->
                                        new Part("group", task.literal(), task.line(), task.isMany(), List.of(task)))
                                .toList()));
        return job;
    }

    private static Optional<Part> inJson(String text) {
        try (JsonParser parser = new JsonFactory().createParser(text)) {
            parser.nextToken();
            Part whole = read(parser, "").get(0);
            return whole.named(name("ID")).isEmpty()
                    ? whole.named("job").stream()
                            .filter(job -> !job.named(name("ID")).isEmpty())
                            .findFirst()
                    : Optional.of(whole);
        } catch (IOException e) {
            // Whoever parses the job says what is wrong with it.
            return Optional.empty();
        }
    }

    /** The parts that the current value would be in HCL. */
    private static List<Part> read(JsonParser parser, String field) throws IOException {
        int line = parser.currentTokenLocation().getLineNr();
        List<Part> parts = new ArrayList<>();
        if (parser.isExpectedStartArrayToken()) {
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                parts.addAll(read(parser, field));
            }
            return parts;
        }
        if (!parser.isExpectedStartObjectToken()) {
            return parser.hasToken(JsonToken.VALUE_NULL)
                    ? List.of()
                    : List.of(new Part(name(field), parser.getText(), line, false));
        }
        boolean isMap = field.equals("Volumes");
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String inner = parser.currentName();
            parser.nextToken();
            parts.addAll(read(parser, isMap ? "Volume" : inner));
        }
        return isMap ? parts : List.of(new Part(name(field), "", line, false, parts));
    }

    /** Returns a text such as {@code volume_mount} for {@code VolumeMounts}. The settings of a driver have the same names in both. */
    private static String name(String field) {
        String words = field.replaceAll("(?<=\\p{Ll})(?=\\p{Lu})", "_").toLowerCase(Locale.ROOT);
        return NAMES.getOrDefault(field, words.equals(field) ? field : words.replaceFirst("s$", ""));
    }

    /** @param vault the nearest block of that name around it, which Nomad copies into tasks */
    private void pair(String pointer, JsonNode json, Part part, List<Part> vault) {
        lines.put(pointer, part.line());
        List<Part> nearest = part.named("vault").isEmpty() ? vault : part.named("vault");
        forEachField(json, (field, value) -> {
            Map<String, JsonNode> blocks = blocks(pointer, field, value);
            if (!blocks.isEmpty()) {
                match(name(field), blocks, field.equals("Vault") ? nearest : part.named(name(field)))
                        .forEach((inner, found) -> pair(inner, requireNonNull(blocks.get(inner)), found, nearest));
            }
        });
    }

    /** The objects that a field holds, by their pointers. */
    private static Map<String, JsonNode> blocks(String parent, String field, JsonNode value) {
        JsonPointer pointer = JsonPointer.compile(parent).appendProperty(field);
        Map<String, JsonNode> blocks = new LinkedHashMap<>();
        if (value.isArray()) {
            IntStream.range(0, value.size())
                    .forEach(i -> blocks.put(pointer.appendIndex(i).toString(), value.get(i)));
        } else if (field.equals("Volumes")) {
            forEachField(
                    value,
                    (name, volume) -> blocks.put(pointer.appendProperty(name).toString(), volume));
        } else {
            blocks.put(pointer.toString(), value);
        }
        blocks.values().removeIf(block -> !block.isObject());
        return blocks;
    }

    /** The parts of those blocks whose part can be told, by their pointers. */
    private static Map<String, Part> match(String kind, Map<String, JsonNode> blocks, List<Part> parts) {
        String keyField = KEYS.getOrDefault(kind, "");
        Map<String, Deque<Part>> byKey = parts.stream()
                .collect(Collectors.groupingBy(part -> key(part, keyField), Collectors.toCollection(ArrayDeque::new)));
        Deque<Part> unnamed = requireNonNullElse(byKey.remove(""), new ArrayDeque<>());
        Map<String, Part> found = new HashMap<>();
        Deque<String> left = new ArrayDeque<>();
        blocks.forEach((pointer, block) -> Optional.ofNullable(
                        byKey.get(block.path(keyField).asText("")))
                .map(Deque::poll)
                .ifPresentOrElse(part -> found.put(pointer, part), () -> left.add(pointer)));
        while (!left.isEmpty() && !unnamed.isEmpty() && !unnamed.getFirst().isMany()) {
            found.put(left.removeFirst(), unnamed.removeFirst());
        }
        while (!left.isEmpty() && !unnamed.isEmpty() && !unnamed.getLast().isMany()) {
            found.put(left.removeLast(), unnamed.removeLast());
        }
        // Of several dynamic blocks nobody knows how many blocks each has made.
        if (unnamed.size() == 1) {
            left.forEach(pointer -> found.put(pointer, unnamed.getFirst()));
        }
        return found;
    }

    private static String key(Part part, String field) {
        if (field.isEmpty() || part.isMany()) {
            return "";
        }
        return Stream.concat(Stream.of(part), part.named(name(field)).stream())
                .map(Part::literal)
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
    }
}
